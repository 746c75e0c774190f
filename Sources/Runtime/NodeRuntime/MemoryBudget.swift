internal import Leaderboards
internal import NIOPosix
import NodeCalls
internal import ShardEngine
internal import Telemetry

extension Housekeeping {
    /// Removes leaderboards from memory while they exceed the budget, the least recently used first.
    ///
    /// Only leaderboards whose current state is on disk can leave. If that isn't enough, shards get a checkpoint early.
    /// Returns the memory of all leaderboards.
    func keepMemoryBudget() async -> Int {
        let sizes = await shards.inspect { $0.settleDown() }
        let budget = environment.configuration.memoryBytesMax
        let used = sizes.reduce(0, +)
        guard used > budget else { return used }
        // A little more than necessary, or the next second would need the same again.
        var excess = used - budget + budget / 16
        let wanted = Double(excess)
        for (shard, size) in zip(shards, sizes) {
            let share: Double = wanted * Double(size) / Double(used)
            excess -= await shard.evict(byteCount: Int(share) + 1)
        }
        if excess > budget / 16 {
            for shard in await shardsWorthStoring() where excess > 0 && !Task.isCancelled {
                if await shard.takeCheckpoint() { excess -= await shard.evict(byteCount: excess) }
            }
        }
        return used
    }

    /// Shards in which a checkpoint lets leaderboards leave, the most productive first.
    private func shardsWorthStoring() async -> [ShardActor] {
        let shards = shards
        let sizes = await shards.inspect { $0.unstoredBytes() }
        return zip(shards, sizes).filter { $0.1 > 0 }.sorted { $0.1 > $1.1 }.map(\.0)
    }
}

extension ShardActor {
    /// Compacts unused leaderboards. Returns the memory that all of them take.
    func settleDown() -> Int {
        if state.isLent { return 0 }
        SlowLog.measure("compact idle leaderboards") { shard.settleDown(at: environment.clock.now()) }
        return shard.memoryBytes
    }

    func evict(byteCount: Int) -> Int {
        if state.isLent || byteCount <= 0 { return 0 }
        let timer = OperationTimer()
        defer { timer.end("evict leaderboards") }
        let awaited = AwaitedLevels(loading: Set(longLoads.joined()), in: shard)
        shard.evictSealedSeasons(sparing: awaited)
        let freed = shard.overall.evict(byteCount: byteCount, at: environment.clock.now())
        return freed + shard.evict(byteCount: byteCount - freed, sparing: awaited)
    }

    var memoryBytes: Int { state.isLent ? 0 : shard.memoryBytes }

    /// How much could leave after a checkpoint; 0 if the last one was so recent that another would cost more than it is
    /// worth.
    fileprivate func unstoredBytes() -> Int {
        if state.isLent { return 0 }
        let now = environment.clock.now()
        let rest = Duration.seconds(1 + checkpoint.writtenBytes / Self.writtenInASecond)
        if let last = checkpoint.lastTime, last.advanced(by: rest) > now { return 0 }
        return shard.unstoredBytes
    }

    /// Greatest average rate of writing for the memory budget.
    private static var writtenInASecond: Int { 16 << 20 }
}

/// Returns freed memory to the system. Otherwise the allocator keeps it, and the process never shows that it holds the
/// budget.
struct FreedMemory {
    /// How much of the retired tables a call frees, unless the process exceeds the budget.
    private static let stepBytes = 16 << 20

    private let budget: Int
    /// The least that the process has had beyond its leaderboards, since it last returned memory.
    private var otherBytes = Int.max
    private var previousBytes = 0
    /// For how many calls the size of the leaderboards has been steady.
    private var calmCount = 0

    init(budget: Int) { self.budget = budget }

    /// A busy node would soon need the memory again.
    private var byteCountMin: Int { calmCount >= 3 ? 8 << 20 : 64 << 20 }

    /// - Parameter leaderboards: memory of all leaderboards
    ///
    /// The allocator knows how much is free, but counts it chunk by chunk, and other threads wait for the end.
    mutating func giveBack(beyond leaderboards: Int, on threads: NIOThreadPool) async {
        calmCount = abs(leaderboards - previousBytes) < 64 << 10 ? calmCount + 1 : 0
        previousBytes = leaderboards
        var retired = Allocator.releaseRetired(byteCount: 0)
        if retired > 0 {
            let count = max(Self.stepBytes, ProcessMemory.residentBytes - budget)
            retired = (try? await threads.runIfActive { Allocator.releaseRetired(byteCount: count) }) ?? retired
        }
        let resident = ProcessMemory.residentBytes - retired
        otherBytes = min(otherBytes, resident - leaderboards)
        guard resident - leaderboards - otherBytes >= max(byteCountMin, resident / 16) else { return }
        try? await threads.runIfActive { Allocator.returnFreed() }
        (otherBytes, calmCount) = (ProcessMemory.residentBytes - retired - leaderboards, 0)
    }
}
