import Leaderboards
import Testing

@testable import ShardEngine
@testable import ShardModel

/// Limits that several scores or players share. Each of them is 2.
struct SharedLimitTests {
    enum Limit: CaseIterable {
        case backfills, runValues, leaderboards, entries, hiddenPlayers
    }

    private let key = Examples.key
    private let transaction = Transaction(startedAt: Examples.start, number: 1)

    private func harness(_ limit: Limit, _ reaction: ReviewRule.Reaction = .hide) throws -> ShardHarness {
        var (settings, plan) = (ShardSettings(), PlanLimits())
        switch limit {
        case .backfills: settings.openSeasonCountMax = 2
        case .runValues: settings.levelCountMax = 2
        case .leaderboards: settings.leaderboardCountMax = 1 + 2
        case .entries: plan = PlanLimits(entriesMax: 2 * 4)
        case .hiddenPlayers: settings.flaggedCountMax = 2
        }
        let definition = LeaderboardDefinition(
            columns: [Examples.column()], windows: [WindowDefinition(name: "daily", schedule: .every(.daily))],
            dimensions: ["car"], runDimensions: ["car"])
        let harness = Examples.harness(definition, settings: settings)
        try harness.command { shard, record throws(Refusal) in
            try shard.setReviewRules([ReviewRule(.beyond, 9, reaction)], of: key, into: &record)
        }.get()
        harness.commit()
        harness.shard.quotas.setBudgets { Budget(plan, used: harness.shard.usage(of: $0).holdings) }
        return harness
    }

    /// Breaches of the rule by new players. Each number is a day in the past, and a car.
    private func batch(_ numbers: Int...) -> SubmissionBatch {
        SubmissionBatch(
            numbers.enumerated().map { index, number in
                Entrant(
                    user: "u\(number)-\(index)", score: [.integer(10)],
                    at: Examples.start.advanced(by: .seconds(-86_400 * (number + 1))),
                    attributes: [("car", "c\(number)")])
            })
    }

    /// Returns which scores weren't refused.
    private func decide(_ batch: SubmissionBatch, in harness: ShardHarness) throws -> [Bool] {
        defer { harness.commit() }
        return try harness.command { shard, record throws(Refusal) in
            try shard.jointSubmitter.decide(transaction, batch, in: key, for: [], into: &record)
        }.get().map(\.isFresh)
    }

    @Test(arguments: Limit.allCases)
    func `An atomic submission whose scores fit only one by one changes nothing`(limit: Limit) throws {
        let harness = try harness(limit)
        let hash = try harness.stateHash()
        #expect(try decide(batch(1, 2, 3), in: harness) == [true, true, false])
        #expect(try harness.stateHash() == hash)
        #expect(try decide(batch(1, 2), in: harness) == [true, true])
    }

    @Test(arguments: [Limit.backfills, .runValues, .leaderboards])
    func `Scores with the same season or value need its room once`(limit: Limit) throws {
        #expect(try decide(batch(1, 2, 2, 1), in: harness(limit)) == [true, true, true, true])
    }

    @Test(arguments: Limit.allCases)
    func `A promised score counts although others have reached a limit since`(limit: Limit) throws {
        let harness = try harness(limit)
        _ = try harness.command { shard, record throws(Refusal) in
            try shard.jointSubmitter.prepare(transaction, batch(1), in: key, decider: "z", into: &record)
        }.get()
        #expect(try harness.submit(batch(2, 3, 4)).map(\.isAccepted) == [true, true, false])
        let outcomes = try harness.command { shard, record throws(Refusal) in
            try shard.jointSubmitter.finish(transaction, isCommitted: true, in: key, into: &record)
        }.get()
        harness.commit()
        #expect(outcomes.map(\.isAccepted) == [true])
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test func `In a full queue, a player gets one review for their best breach`() throws {
        let harness = try harness(.hiddenPlayers, .note)
        _ = try harness.submit(batch(1, 2))
        for score: Int64 in [10, 99, 20] { try harness.enter("eve", score) }
        var filter = ReviewFilter()
        filter.user = Array("eve".utf8)
        let reviews = try harness.shard.listReviews(of: key, filter, now: harness.now)
        #expect(reviews.map(\.score.double) == [99])
        #expect(reviews.map(\.coveredCount) == [1])
    }

    @Test func `Players whom rules hide leave room for bans`() throws {
        let harness = try harness(.hiddenPlayers)
        #expect(try harness.submit(batch(1, 2, 3)).map(\.isAccepted) == [true, true, false])
        let refusals = ["eve", "fay", "gus"].map { user in
            harness.command { shard, record throws(Refusal) in
                try shard.setHidden(true, key, user: Array(user.utf8), into: &record)
            }.refusal
        }
        #expect(refusals == [nil, nil, .limitReached(what: "hidden users of a leaderboard", limit: 4)])
    }
}
