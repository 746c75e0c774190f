import DequeModule
import Leaderboards

/// Counts each member's scores in a sliding window, in amortized O(1). Only the shard's owner has these counts.
///
/// Invariant: a member's count is the number of queued scores with their slot and its current generation.
final class PaceWindow {
    /// Beyond this, the oldest scores leave the window early.
    static let scoreCountMax = (1 << 20) - 1
    private static let countMask = UInt32(scoreCountMax)

    private struct Arrival {
        let time: Int64
        let member: UInt32
        let generation: UInt32
    }

    private let milliseconds: Int64
    private var queue = Deque<Arrival>()
    /// By member: the generation in the upper bits, and the count in the lower ones.
    private var counters = PagedColumn<UInt32>(absent: 0)

    init(seconds: Int) { milliseconds = Int64(seconds) * 1000 }

    var memoryBytes: Int { counters.memoryBytes + queue.count * MemoryLayout<Arrival>.stride }

    func hasScores(at now: Timestamp) -> Bool {
        !queue.isEmpty && queue[queue.count - 1].time > now.milliseconds - milliseconds
    }

    func count(of member: UInt32?, at now: Timestamp) -> Int {
        while !queue.isEmpty, queue[0].time <= now.milliseconds - milliseconds { dropOldest() }
        guard let member else { return 0 }
        return Int(counters[Int(member)] & Self.countMask)
    }

    func add(_ member: UInt32, at now: Timestamp) {
        if queue.count == Self.scoreCountMax { dropOldest() }
        let counter = counters[Int(member)]
        counters[Int(member)] = counter + 1
        queue.append(Arrival(time: now.milliseconds, member: member, generation: counter & ~Self.countMask))
    }

    /// Starts a new generation, so that the slot's queued scores no longer count.
    func reset(_ member: UInt32) { counters[Int(member)] = (counters[Int(member)] | Self.countMask) &+ 1 }

    func prefetch(_ member: UInt32) { counters.prefetch(Int(member)) }

    private func dropOldest() {
        let oldest = queue.removeFirst()
        let counter = counters[Int(oldest.member)]
        if counter & ~Self.countMask == oldest.generation, counter != oldest.generation {
            counters[Int(oldest.member)] = counter - 1
        }
    }
}
