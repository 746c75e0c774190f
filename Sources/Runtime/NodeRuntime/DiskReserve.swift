internal import Leaderboards
internal import Synchronization

/// The disk of a standalone node. All calls may block.
package protocol ReservableDisk: Sendable {
    /// In bytes. Nil if the system doesn't report it.
    var space: (free: Int, total: Int)? { get }
    var reservedBytes: Int { get }
    /// The number of the log's segment files.
    var segmentCount: Int { get }
    /// Grows or shrinks the reserve. `reservedBytes` shows whether that worked.
    func reserve(_ byteCount: Int)
    /// Lets checkpoints use most of the space that they normally leave free.
    func useWorkingSpace(_ isAllowed: Bool)
    /// Frees the space of removed checkpoint data.
    func compactCheckpoints() throws
}

/// Disk space set aside for deletions, which need a log record and two checkpoints before they free anything.
///
/// Invariant: while a part of the reserve is in use, shards accept only deletions, so other writes can't consume it.
/// Only after reclaiming may it shrink for them, to half at most.
package final class DiskReserve: Sendable {
    private struct State {
        /// The size to restore. Nil unless the reserve is in use.
        var owedBytes: Int?
        var deletionCount = 0
        /// The shards whose checkpoints have data that was deleted while space was short.
        var shrunk: Set<ShardID> = []
        /// How many consecutive steps found no space at all.
        var starvedSteps = 0
        /// Consecutive failed attempts to reclaim, and the steps to skip before the next one.
        var backoff = (failures: 0, steps: 0)
        /// The fewest segments that the log has had since space was reclaimed. Nil once it has added one.
        var reclaimedSegmentCount: Int?
    }

    /// Space left for SQLite and other small files.
    private static let slack = 4 << 20

    let disk: any ReservableDisk
    private let segmentBytes: Int
    /// Held while the disk is called, so never on an event loop.
    private let state = Mutex(State())
    private let inUse = Atomic(false)
    private let isLogRefused = Atomic(false)
    private let isLow = Atomic(false)

    package init(_ disk: any ReservableDisk, segmentBytes: Int) {
        self.disk = disk
        self.segmentBytes = segmentBytes
    }

    package var isInUse: Bool { inUse.load(ordering: .relaxed) }

    /// Whether writes are refused for lack of space.
    package var isDiskFull: Bool { isInUse || isLogRefused.load(ordering: .relaxed) }

    /// Whether deletions must be reported with `beginDeletion` and `endDeletion`.
    var isSpaceShort: Bool { isDiskFull || isLow.load(ordering: .relaxed) }

    /// Free space that the log and the checkpoints need for ordinary work.
    private var headroom: Int { max(segmentBytes, 64 << 20) + 4 * Self.slack }

    func noteRefusedAppend() { isLogRefused.store(true, ordering: .relaxed) }

    func beginDeletion() {
        state.withLock { state in
            state.deletionCount += 1
            if isDiskFull { releaseSegment(&state) }
        }
    }

    /// - Parameter shard: nil if no data was removed
    func endDeletion(shrinking shard: ShardID?) {
        state.withLock { state in
            state.deletionCount -= 1
            guard let shard else { return }
            state.shrunk.insert(shard)
            state.backoff.steps = 0
        }
    }

    /// Returns the shards whose space should be reclaimed now. If there are any, the log gets room.
    func beginReclaiming() -> Set<ShardID> {
        state.withLock { state in
            state.backoff.steps = max(state.backoff.steps - 1, 0)
            guard !state.shrunk.isEmpty, state.backoff.steps == 0,
                isDiskFull || disk.space?.free ?? .max < segmentBytes + Self.slack
            else { return [] }
            releaseSegment(&state)
            return exchange(&state.shrunk, with: [])
        }
    }

    /// - Parameter shards: empty if the attempt succeeded
    func endReclaiming(retrying shards: Set<ShardID>) {
        state.withLock { state in
            let failures = shards.isEmpty ? 0 : min(state.backoff.failures + 1, 8)
            state.backoff = (failures, 1 << failures)
            state.shrunk.formUnion(shards)
            state.reclaimedSegmentCount = shards.isEmpty ? disk.segmentCount : nil
        }
    }

    func releaseAll() {
        state.withLock { release(.max, &$0) }
        disk.useWorkingSpace(true)
    }

    /// Sets as much aside as the disk allows. Call it about once a second, and after reclaiming.
    package func refill() {
        disk.useWorkingSpace(false)
        state.withLock { state in
            guard state.deletionCount == 0 else { return }
            leaveRoomForSegment(&state)
            if let owed = state.owedBytes {
                grow(to: owed, leaving: Self.slack)
                if disk.reservedBytes >= owed {
                    state.owedBytes = nil
                    inUse.store(false, ordering: .relaxed)
                    // The next append finds out whether the log has room.
                    if state.shrunk.isEmpty { isLogRefused.store(false, ordering: .relaxed) }
                }
            }
            if let space = disk.space { adapt(free: space.free, total: space.total, &state) }
        }
    }

    private func wantedBytes(total: Int) -> Int { min(2 * segmentBytes + (128 << 20), total / 3) }

    /// Reclaiming can't free the log's last segment, however full it is, and the history may have taken a part of the
    /// released space. A reserve that insisted on its former size could so block writes with nothing left to delete.
    private func leaveRoomForSegment(_ state: inout State) {
        guard let fewest = state.reclaimedSegmentCount else { return }
        let count = disk.segmentCount
        state.reclaimedSegmentCount = count > fewest ? nil : count
        guard count <= fewest, isDiskFull, state.shrunk.isEmpty, let space = disk.space else { return }
        let (held, room) = (disk.reservedBytes, segmentBytes + Self.slack)
        // The next deletion needs a segment too.
        let least = max(wantedBytes(total: space.total) / 2, room + Self.slack)
        let size = max(held + space.free - room, least)
        guard size < state.owedBytes ?? held else { return }
        release(held - size, &state)
        state.owedBytes = size
    }

    private func adapt(free: Int, total: Int, _ state: inout State) {
        let wanted = wantedBytes(total: total)
        // A disk with plenty of space needs no reserve yet.
        if free > 16 * wanted { disk.reserve(0) }
        if free < 8 * wanted, disk.reservedBytes < wanted {
            // A new log has yet to allocate its first two segments.
            grow(to: wanted, leaving: headroom + max(2 - disk.segmentCount, 0) * segmentBytes)
        }
        if free >= segmentBytes + Self.slack { isLogRefused.store(false, ordering: .relaxed) }
        let isShort = free < headroom + segmentBytes
        isLow.store(isShort, ordering: .relaxed)
        if !isShort, !isInUse { (state.shrunk, state.reclaimedSegmentCount) = ([], nil) }
        // Deleting a project starts in the control database, which needs a little space too.
        state.starvedSteps = free < Self.slack / 4 ? state.starvedSteps + 1 : 0
        if state.starvedSteps >= 3, disk.reservedBytes > max(wanted * 3 / 4, Self.slack) {
            disk.reserve(disk.reservedBytes - Self.slack)
            state.starvedSteps = 0
        }
    }

    private func grow(to byteCount: Int, leaving rest: Int) {
        let held = disk.reservedBytes
        let possible = min(byteCount, held + (disk.space?.free ?? 0) - rest)
        if possible > held { disk.reserve(possible) }
    }

    /// Makes room for one segment. With more, the log would also prepare the next one.
    private func releaseSegment(_ state: inout State) {
        release(segmentBytes + Self.slack - (disk.space?.free ?? 0), &state)
    }

    private func release(_ byteCount: Int, _ state: inout State) {
        let held = disk.reservedBytes
        state.owedBytes = state.owedBytes ?? held
        inUse.store(true, ordering: .relaxed)
        if byteCount > 0 { disk.reserve(max(held - byteCount, 0)) }
    }
}
