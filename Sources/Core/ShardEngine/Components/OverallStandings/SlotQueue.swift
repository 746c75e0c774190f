/// Slots that have changed and wait to be read, each at most once.
final class SlotQueue {
    private(set) var slots: [UInt32] = []
    private var bits = PagedColumn<UInt64>(absent: 0)
    /// Nothing reads it any more.
    private(set) var isCancelled = false

    var isEmpty: Bool { slots.isEmpty }
    var memoryBytes: Int { 96 + slots.capacity * 4 + bits.memoryBytes }

    func contains(_ slot: UInt32) -> Bool { bits[Int(slot / 64)] & (1 << UInt64(slot % 64)) != 0 }

    func insert(_ slot: UInt32) {
        if isCancelled || contains(slot) { return }
        bits[Int(slot / 64)] ^= 1 << UInt64(slot % 64)
        slots.append(slot)
    }

    func next() -> UInt32? {
        guard let slot = slots.popLast() else { return nil }
        bits[Int(slot / 64)] ^= 1 << UInt64(slot % 64)
        return slot
    }

    func cancel() {
        (isCancelled, slots) = (true, [])
        bits = PagedColumn(absent: 0)
    }
}

extension Board {
    /// Call this when an entry appears, changes, moves, is hidden or shown, or disappears.
    @inline(__always)
    func notifyStandings(of slot: UInt32) {
        if states.standingsQueues != nil { enqueue(slot) }
    }

    func addObserver(_ queue: SlotQueue) {
        states.standingsQueues = (states.standingsQueues ?? []).filter { !$0.isCancelled } + [queue]
    }

    @inline(never)
    private func enqueue(_ slot: UInt32) {
        for queue in states.standingsQueues ?? [] { queue.insert(slot) }
    }
}
