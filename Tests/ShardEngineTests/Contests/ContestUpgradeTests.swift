import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Contests across an upgrade")
struct ContestUpgradeTests {
    private static let key = Examples.key

    private static var definition: LeaderboardDefinition {
        var definition = LeaderboardDefinition(
            columns: [Examples.column("seconds", .decimal, .ascending, .best)],
            windows: [WindowDefinition(name: "day", schedule: .every(CalendarCycle(.day)))],
            dimensions: ["clan", Tournament.cohortDimension])
        var (tournament, leagues) = (Tournament(window: "day"), Leagues(names: ["low", "high"]))
        leagues.demoted = 1
        (tournament.durationSeconds, tournament.cohortSize, tournament.leagues) = (86400, 3, leagues)
        var (reward, group) = (Reward(name: "gold", window: "day"), GroupRule(dimension: "clan"))
        (reward.rank, reward.league, group.top) = (1, "low", 2)
        definition.contest.tournament = tournament
        definition.contest.rewards = [reward]
        definition.contest.groups = [group]
        return definition
    }

    @Test("An option survives its encoding", arguments: 0..<8)
    func options(number: Int) throws {
        var definition = Self.definition
        switch number {
        case 0: definition.columns[0].decimals = 0
        case 1: definition.contest.rewards[0].minimumScore = .decimal(1.5)
        case 2: definition.contest.tournament?.leagues?.minimumScore = .decimal(-2)
        case 3: definition.contest.tournament?.closesAfterDuration = true
        case 4: definition.title = "Große Runde"
        case 5: definition.notations[0] = Notation(format: .seconds, unit: nil)
        case 6: definition.notations[0] = Notation(format: nil, unit: "m")
        default: definition.contest.claimHold = .confirmation
        }
        let harness = ShardHarness(at: Examples.start)
        #expect(harness.create(Self.key, definition).refusal == nil)
        harness.commit()
        harness.checkpoint()
        try harness.restart()
        try harness.load(harness.shard.missing(for: Self.key))
        #expect(try harness.shard.describe(Self.key, now: harness.now).definition == definition)
    }

    @Test("A season keeps the order of groups that it closed with", arguments: [false, true])
    func groups(isNew: Bool) throws {
        let harness = try isNew ? Examples.harness(Self.definition) : ShardHarness(replaying: "group-order")
        if isNew {
            try harness.enter("ann", 2, attributes: [("clan", "pair")])
            try harness.enter("bob", 3, attributes: [("clan", "pair")])
            try harness.enter("cid", 4, attributes: [("clan", "solo")])
            _ = try harness.command { shard, record throws(Refusal) in
                try shard.setClock(of: Self.key, to: nil, advancedBy: .seconds(86400), into: &record)
            }.get()
        }
        let closed = BoardSelector(window: "day", season: BoardSelector.previousSeason)
        let before = try harness.shard.groups.groups(Self.key, closed, at: 0..<2, now: harness.now)
        #expect(before.groups.first?.name == Array((isNew ? "pair" : "solo").utf8))
        for top in [1, 3] {
            var definition = try harness.shard.describe(Self.key, now: harness.now).definition
            definition.contest.groups[0].top = top
            _ = try harness.command { shard, record throws(Refusal) in
                try shard.update(Self.key, definition, replacing: definition.version, into: &record)
            }.get()
            #expect(try harness.shard.groups.groups(Self.key, closed, at: 0..<2, now: harness.now) == before)
        }
        harness.commit()
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("Cohorts whose notes an older version left at one player have their real size")
    func cohorts() throws {
        let harness = try ShardHarness(replaying: "uncounted-cohorts")
        let leaderboard = try harness.shard.resident(Self.key, at: harness.now)
        func sizes(_ numbers: ClosedRange<Int>) -> [Int] {
            numbers.map { leaderboard.playerCount(of: Cohort(number: $0, playerCount: 1), in: leaderboard.seasons[0]) }
        }
        #expect(sizes(1...2) == [3, 2])
        for number in 6...7 { try harness.enter("user-\(number)", 1) }
        #expect(sizes(1...3) == [3, 3, 1])
    }
}
