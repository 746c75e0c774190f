import Leaderboards
import RankTrees
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Large snapshots are copied in steps")
struct SnapshotCopyTests {
    private let harness: ShardHarness
    private let count = 4500

    /// Two windows are due.
    init() throws {
        let windows = ["one", "two"].map { WindowDefinition(name: $0, schedule: .every(.daily), keepingSnapshots: 2) }
        harness = Examples.harness(
            LeaderboardDefinition(
                columns: [Examples.column()], tie: .sharedDense, windows: windows, dimensions: ["country"]))
        for first in stride(from: 0, to: count, by: 500) {
            let entrants = (first..<first + 500).map { number in
                var entrant = Entrant(user: "m\(number)", score: [.integer(Int64(number % 300))], metadata: "{}")
                entrant.attributes = [("country", number % 7 == 0 ? "NO" : "SE")]
                return entrant
            }
            _ = try harness.submit(SubmissionBatch(entrants))
            harness.commit()
        }
        try hide("m1")
        #expect(missing.isEmpty)
        harness.now = harness.now.advanced(by: .seconds(86_400))
    }

    private var missing: [MissingPiece] { harness.shard.largeSnapshots.missing(at: harness.now) { $0 == Examples.key } }

    private func leaderboard() throws -> Leaderboard { try harness.shard.resident(Examples.key, at: harness.now) }

    private func hide(_ user: String) throws {
        _ = try harness.command { shard, record throws(Refusal) in
            try shard.setHidden(true, Examples.key, user: Array(user.utf8), into: &record)
        }.get()
        harness.commit()
    }

    /// A replay copies at once.
    private func closeAndCompare() throws {
        try harness.closeDueSeasons()
        harness.commit()
        let source = try leaderboard().allTime
        #expect(source.copies.isEmpty && missing.isEmpty)
        for season in try leaderboard().seasons {
            let board = try #require(season.board)
            #expect(season.isClosed && board.visibleCount == source.visibleCount)
            let different = (0..<board.slotCount).filter { slot in
                let member = board.member(of: slot)
                return board.rank(of: slot) != source.rank(of: member)
                    || board.ranking.index(of: slot) != source.ranking.index(of: member)
                    || board.slices[0].rank(of: slot, in: board) != source.slices[0].rank(of: member, in: source)
            }
            #expect(different.isEmpty)
        }
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
        #expect(harness.shard.quotas.usageProblems() == [])
    }

    @Test("A closing adopts a copy, whether or not it is complete")
    func adoption() throws {
        let (pieces, hash) = (missing, try harness.stateHash())
        try #require(pieces.count == 2)
        #expect(harness.shard.largeSnapshots.missing(at: harness.now, where: { _ in false }).isEmpty)
        _ = harness.shard.missingForDueWork(at: harness.now)
        #expect(harness.shard.largeSnapshots.missingForDueWork(at: harness.now) == pieces)
        for piece in pieces { #expect(harness.shard.largeSnapshots.continueCopy(of: piece)) }
        let copies = try leaderboard().allTime.copies
        for copy in copies.values { #expect(copy.board.count <= BoardCopy.stepWork) }
        var stepCount = 2
        while stepCount < 100, harness.shard.largeSnapshots.continueCopy(of: pieces[0]) { stepCount += 1 }
        #expect(stepCount > 3 * count / BoardCopy.stepWork)
        #expect(missing == [pieces[1]])
        #expect(try harness.stateHash() == hash)
        try closeAndCompare()
        for season in try leaderboard().seasons { #expect(season.board === copies[season.window]?.board) }
    }

    @Test("A removal or a new mark outdates a copy, and nothing waits for a fourth")
    func invalidation() throws {
        try harness.load(missing)
        #expect(missing.isEmpty)
        _ = try harness.command { shard, record throws(Refusal) in
            try shard.removeEntry(Examples.key, user: Array("m2".utf8), into: &record)
        }.get()
        harness.commit()
        for user in ["m3", "m4"] {
            #expect(missing.count == 2)
            try harness.load(missing)
            try hide(user)
        }
        #expect(missing.isEmpty)
        try closeAndCompare()
    }

    @Test("A new order of ties outdates a copy, although the content hash is the same")
    func ties() throws {
        try harness.load(missing)
        let source = try leaderboard().allTime
        source.move(source.ranking.forest.entry(at: 0, in: 0)!.slot, toIndex: 1)
        #expect(missing.count == 2)
    }

    @Test("A copy counts as memory of the shard")
    func memory() throws {
        harness.shard.restAll()
        let before = harness.shard.memoryBytes
        try harness.load(missing)
        #expect(harness.shard.memoryBytes > before + 2 * count * 12)
    }

    @Test("A snapshot has the same entries before and after it is sealed")
    func unsealed() throws {
        let (shard, key, now) = (harness.shard, Examples.key, harness.now)
        let slot = try leaderboard().seasons[0]
        let selector = BoardSelector(window: slot.window, season: slot.season.id)
        func read() throws -> [Entry] {
            let request = ExportRequest(name: "e", isReversed: false, offset: 0, limit: 2)
            let page = try shard.page(key, selector, .from(offset: 0, limit: 2), metadata: true, now: now)
            let export = try #require(try shard.exports.page(key, selector, of: request, now: now))
            let own = try shard.entries(key, selector, users: [Array("m2".utf8)], metadata: true, now: now)
            return page.entries + export.page.entries + own.entries.compactMap { $0 }
        }
        let before = try read()
        #expect(before.count == 5)
        try harness.closeDueSeasons()
        #expect(try read() == before)
    }

    @Test("A restart loses the copies, and they are made again")
    func restart() throws {
        try harness.load(missing)
        harness.checkpoint()
        try harness.restart()
        try harness.load(harness.shard.missing(for: Examples.key))
        #expect(missing.count == 2)
        try harness.load(missing)
        try closeAndCompare()
    }
}
