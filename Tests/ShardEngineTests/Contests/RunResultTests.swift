import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Results of leaderboards with verified runs")
struct RunResultTests {
    private let key = Examples.key
    private let harness: ShardHarness

    /// Only the first place is verified. Ann holds it with a trusted 100.
    init() throws { try self.init(settings: ShardSettings()) }

    private init(settings: ShardSettings, rewards: [Reward] = []) throws {
        var definition = LeaderboardDefinition(
            columns: [Examples.column()],
            windows: [WindowDefinition(name: "day", schedule: .every(CalendarCycle(.day)))])
        (definition.dimensions, definition.runDimensions) = (["track"], ["track"])
        definition.contest.rewards = rewards
        definition.contest.runs = RunRule()
        definition.contest.runs?.verification = .init()
        definition.contest.runs?.verification?.topCount = 1
        harness = Examples.harness(definition, settings: settings)
        try harness.enter("ann", 100, attributes: [("track", "alps")])
    }

    @Test("A season and its level wait for a run, even from disk, but not for a late one")
    func overtime() throws {
        let start = harness.now
        try play("bob", 200)
        harness.checkpoint()
        try harness.restart()
        try work(afterDays: 1)
        #expect(try boards().map { $0.seasons[0].isClosed } == [false, false])
        try play("cid", 300, at: start)
        try decide(.accept)
        #expect(try boards().map { $0.seasons[0].isClosed } == [true, true])
        try decide(.accept)
        #expect(try boards().map { $0.seasons[0].closing.entryCount } == [2, 2])
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("An entry that moves up holds its season for a limited time, and falls back to a trusted score if rejected")
    func fallback() throws {
        try play("bob", 40)
        try play("bob", 50)
        try harness.enter("bob", 30, attributes: [("track", "alps")])
        try work()
        #expect(try boards()[0].runIDs(in: .unverified).count == 1)
        try hideAnn()
        try work(afterDays: 1)
        #expect(try boards().map { $0.seasons[0].isClosed } == [false, false])
        try work(afterDays: 3)
        #expect(try boards().map { $0.seasons[0].isClosed } == [true, true])
        try decide(.reject)
        let entries = try boards().flatMap { board in
            [nil, board.seasons[0].name].map { board.storedEntry(of: Array("bob".utf8), in: $0)?.score }
        }
        #expect(entries == Array(repeating: Score([.integer(30)]), count: 4))
        #expect(try !boards()[0].members.notes.contains(prefix: Note.trustedEntries))
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("The search covers many levels in several steps")
    func manyLevels() throws {
        for level in 0..<40 {
            try harness.enter("ann", 100, attributes: [("track", "t\(level)")])
            try play("p\(level)", 5, on: "t\(level)")
        }
        try hideAnn()
        try work()
        #expect(try boards()[0].runTally.pendingCount == 40)
    }

    @Test("An entry that moves up is queued even if new scores crowd the queue")
    func crowdedQueue() throws {
        var settings = ShardSettings()
        settings.flaggedCountMax = 4
        let game = try Self(settings: settings)
        try game.play("bob", 50)
        try game.play("cid", 200)
        try game.play("dan", 300)
        try game.hideAnn()
        try game.work()
        let tally = try game.boards()[0].runTally
        #expect([tally.waitingCount, tally.rankedCount] == [3, 1])
    }

    @Test("A claim far down a ranking checks the places ahead of it in several steps, and only once")
    func deepClaim() throws {
        var reward = Reward(name: "tin", window: "day")
        reward.rank = 20_001
        let game = try Self(settings: ShardSettings(), rewards: [reward])
        for number in Int64(0)..<20_000 { try game.harness.enter("p\(number)", 50_000 - number) }
        try game.play("bob", 1)
        for _ in 0..<100 { try game.finishDueWork() }
        game.harness.now = game.harness.now.advanced(by: .seconds(86_400))
        for _ in 0..<100 { try game.finishDueWork() }
        #expect(try game.boards()[0].runIDs(in: .unverified).count == 1)
        #expect(try ["p19998", "p19998", "p19999"].map(game.isClaimPutOff) == [true, false, false])
    }

    private func finishDueWork() throws {
        harness.commit()
        harness.now = harness.now.advanced(by: .seconds(1))
        try harness.closeDueSeasons()
    }

    /// Throws if the claim is refused.
    private func isClaimPutOff(of user: String) throws -> Bool {
        let board = BoardSelector(window: "day", season: BoardSelector.previousSeason)
        try harness.load(harness.shard.missing(for: key, board, now: harness.now))
        return try harness.command { shard, record throws(Refusal) in
            do throws(Refusal) {
                _ = try shard.paying.claim(key, board, for: Array(user.utf8), requestKey: nil, into: &record)
            } catch {
                guard record.isPutOff else { throw error }
            }
            return record.isPutOff
        }.get()
    }

    private func play(_ user: String, _ score: Int64, on track: String = "alps", at time: Timestamp? = nil) throws {
        var batch = SubmissionBatch([Entrant(user: user, score: [.integer(score)], attributes: [("track", track)])])
        (batch.offlineSecondsMax, batch.submissions[0].at) = (7 * 86_400, time)
        _ = try harness.submit(batch)
        harness.commit()
    }

    private func hideAnn() throws {
        try harness.command { shard, record throws(Refusal) in
            try shard.setHidden(true, key, user: Array("ann".utf8), into: &record)
        }.get()
    }

    /// Decides about the first waiting run.
    private func decide(_ kind: Verdict.Kind) throws {
        let id = try #require(try boards()[0].numberedRuns(in: [.pending, .review], of: nil).first).id
        for _ in 0..<3 { try harness.load(harness.shard.verifying.missing(toDecide: id, in: key)) }
        _ = try harness.command { shard, record throws(Refusal) in
            try shard.verifying.decide(id, Verdict(kind), in: key, into: &record)
        }.get()
        try work()
    }

    /// Does the due work, which must come to an end.
    private func work(afterDays days: Int = 0) throws {
        harness.commit()
        harness.now = harness.now.advanced(by: .seconds(days * 86_400))
        for _ in 0..<20 where harness.shard.hasDueWork(at: harness.now) {
            try harness.closeDueSeasons()
            harness.commit()
        }
        #expect(!harness.shard.hasDueWork(at: harness.now))
    }

    /// The leaderboard and its levels.
    private func boards() throws -> [Leaderboard] {
        try harness.load(harness.shard.missingAltogether)
        let whole = try harness.shard.resident(key, at: harness.now)
        return [whole] + harness.shard.levelNumbers(of: whole).map(harness.shard.residentLeaderboard)
    }
}
