import Leaderboards
import Testing

@testable import ShardEngine
@testable import ShardModel

/// Memory used by leaderboards, and the order of eviction.
@Suite("Memory of leaderboards")
struct MemoryTests {
    private static let daily = WindowDefinition(name: "daily", schedule: .every(.daily))
    private static let yearly = WindowDefinition(name: "yearly", schedule: .every(.yearly))

    private func settle(_ harness: ShardHarness) { harness.shard.settleDown(at: harness.now.advanced(by: .seconds(5))) }

    @Test("A deleted leaderboard is freed soon after")
    func freed() throws {
        let harness = Examples.harness()
        try harness.enter("ann", 1)
        weak var leaderboard: Leaderboard?
        if case .resident(let resident)? = harness.shard.leaderboards[1] { leaderboard = resident }
        #expect(leaderboard != nil)
        #expect(harness.delete(Examples.key) == nil)
        harness.commit()
        settle(harness)
        #expect(leaderboard == nil)
    }

    @Test("Only large seasons and leaderboards are left to another thread to free", arguments: [1, 1100])
    func freedElsewhere(entryCount: Int) async throws {
        let harness = Examples.harness(LeaderboardDefinition(columns: [Examples.column()], windows: [Self.daily]))
        let metadata = String(repeating: "1", count: 1000)
        for number in 0..<entryCount {
            let entrant = Entrant(user: "member-\(number)", score: [.integer(Int64(number))], metadata: metadata)
            _ = try harness.submit(SubmissionBatch([entrant]))
            harness.commit()
        }
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        harness.checkpoint()
        await confirmation(expectedCount: entryCount == 1 ? 0 : 2) { confirm in
            let willFree: @Sendable () -> Void = { confirm() }
            Allocator.$willFree.withValue(willFree) {
                harness.shard.evictSealedSeasons()
                #expect(harness.delete(Examples.key) == nil)
                harness.commit()
                settle(harness)
            }
        }
    }

    @Test("A season closes on time even if its leaderboard went to disk right after it was opened")
    func closing() throws {
        let harness = ShardHarness(at: Examples.start)
        for (id, window) in [("a", Self.yearly), ("b", Self.daily)] {
            let definition = LeaderboardDefinition(columns: [Examples.column()], windows: [window])
            _ = harness.create(LeaderboardKey(project: "p", id: id), definition)
            try harness.enter("ann", 1, leaderboard: id)
            #expect(!harness.shard.hasDueWork(at: harness.now))
        }
        harness.checkpoint()
        #expect(harness.shard.evict(byteCount: .max) > 0)
        harness.now = harness.now.advanced(by: .seconds(86_400))
        #expect(harness.shard.hasDueWork(at: harness.now))
    }

    @Test("A sealed season counts as long as it is in memory")
    func sealedSeasons() throws {
        let harness = Examples.harness(LeaderboardDefinition(columns: [Examples.column()], windows: [Self.daily]))
        for number in 0..<500 { try harness.enter("member-\(number)", Int64(number)) }
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        harness.checkpoint()
        harness.shard.evictSealedSeasons()
        settle(harness)
        let without = harness.shard.memoryBytes
        #expect(try harness.top(BoardSelector(window: "daily", season: "previous")).count == 500)
        settle(harness)
        let with = harness.shard.memoryBytes
        #expect(with - without > 500 * 12)
        harness.shard.evictSealedSeasons()
        settle(harness)
        #expect(with - harness.shard.memoryBytes > 500 * 12)
    }

    @Test("A set that is only read stays longer in memory than an unused one")
    func leastRecentlyUsed() throws {
        let harness = ShardHarness(at: Examples.start)
        let (read, unused) = (LeaderboardKey(project: "p", id: "read"), LeaderboardKey(project: "p", id: "unused"))
        for key in [read, unused] { _ = try harness.zadd(key, "ann", 1) }
        harness.checkpoint()
        harness.now = harness.now.advanced(by: .seconds(60))
        #expect(harness.shard.sortedSet(read, at: harness.now)?.count == 1)
        _ = harness.shard.evict(byteCount: 1)
        #expect(harness.shard.missing(for: read).isEmpty)
        #expect(!harness.shard.missing(for: unused).isEmpty)
    }

    @Test("Uploads are forgotten when their time is up, the earliest first")
    func uploads() {
        var table = UploadTable(horizon: .seconds(100))
        let start = Timestamp(seconds: 0)
        table.advance("a", to: 1, at: start)
        table.advance("b", to: 2, at: start.advanced(by: .seconds(50)))
        table.advance("a", to: 3, at: start.advanced(by: .seconds(60)))
        func known(after seconds: Int) -> [UInt64] {
            let now = start.advanced(by: .seconds(seconds))
            table.forget(before: now)
            // At a time when neither has expired, so a line found wasn't forgotten.
            return ["a", "b"].map { table.line(of: $0, at: start) }
        }
        #expect(known(after: 149) == [3, 2])
        #expect(known(after: 150) == [3, 0])
        #expect(known(after: 160) == [0, 0])
    }
}
