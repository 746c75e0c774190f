import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

/// Results can arrive late: from phones that were offline, from imports, from retries. The board must be the same.
@Suite("Results in any order of arrival")
struct ArrivalTests {
    private static let operators = Column.Operator.allCases

    /// Results of a few players, each with its own time, and scores from a range so small that many are equal.
    private func results(_ random: inout SplitMix64, columns: Int) -> [Entrant] {
        (0..<60).map { number in
            var entrant = Entrant(user: "m\(random.below(9))", score: [], metadata: "{\"run\":\(number)}")
            entrant.score = (0..<columns).map { _ in .integer(Int64(random.below(4)) + 1) }
            entrant.at = Examples.start.advanced(by: .seconds(-60 * number))
            return entrant
        }
    }

    private func page(_ entrants: [Entrant], _ definition: LeaderboardDefinition) throws -> [Entry] {
        let harness = Examples.harness(definition)
        for entrant in entrants { _ = try harness.submit(SubmissionBatch([entrant])) }
        return try harness.shard.page(
            Examples.key, BoardSelector(), .from(offset: 0, limit: 100), metadata: true, now: harness.now
        ).entries
    }

    @Test(
        "The board is the same with any operator and tie rule",
        arguments: operators, [TieRule.first, .last, .sharedWithGap, .sharedDense])
    func oneColumn(operator: Column.Operator, tie: TieRule) throws {
        var random = SplitMix64(seed: UInt64(`operator`.rawValue) * 10 + UInt64(tie.rawValue))
        for order in Column.Order.allCases {
            let column = Examples.column("points", .integer, order, `operator`)
            let definition = LeaderboardDefinition(columns: [column], tie: tie)
            let results = results(&random, columns: 1)
            let expected = try page(results.sorted { $0.at! < $1.at! }, definition)
            for _ in 0..<5 { #expect(try page(results.shuffled(using: &random), definition) == expected) }
        }
    }

    @Test("The board is the same with several columns", arguments: 1...20 as ClosedRange<UInt64>)
    func severalColumns(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let columns = (0..<2 + random.below(2)).map { index in
            Examples.column("c\(index)", .integer, .descending, random.pick(Self.operators))
        }
        let definition = LeaderboardDefinition(columns: columns, tie: random.pick([.first, .last]))
        let results = results(&random, columns: columns.count)
        let expected = try page(results.sorted { $0.at! < $1.at! }, definition)
        let names = columns.map(\.operator)
        for _ in 0..<3 {
            #expect(try page(results.shuffled(using: &random), definition) == expected, "seed \(seed), \(names)")
        }
    }

    @Test("The first player to reach a score is ahead, even if their result arrived last")
    func tie() throws {
        let harness = Examples.harness()
        try harness.enter("now", 100, at: harness.now.advanced(by: .seconds(-60)))
        try harness.enter("an hour ago", 100, at: harness.now.advanced(by: .seconds(-3600)))
        #expect(try harness.top() == ["1 an hour ago", "2 now"])
    }

    @Test("An earlier result doesn't replace a later one in a `latest` column")
    func latest() throws {
        let level = Examples.column("level", .integer, .descending, .latest)
        let harness = Examples.harness(LeaderboardDefinition(columns: [level]))
        try harness.enter("ann", 7, at: harness.now)
        let late = try harness.enter("ann", 9, at: harness.now.advanced(by: .seconds(-5)))
        #expect(late.status == .unchanged && late.score == Score([.integer(7)]))
        #expect(try harness.enter("ann", 3, at: harness.now).status == .accepted)
    }

    @Test("The next score sorts an old leaderboard by time, in every open board")
    func oldLeaderboard() throws {
        // Equal scores, from as many minutes ago as the names say.
        let harness = try ShardHarness(replaying: "ties-by-arrival")
        #expect(try harness.top() == ["1 m5", "2 m50", "3 m20", "4 m35"])
        try harness.enter("m1", 100)
        let expected = ["1 m50", "2 m35", "3 m20", "4 m5", "5 m1"]
        #expect(try harness.top() == expected)
        #expect(try harness.top(BoardSelector(window: "daily")) == expected)
        #expect(try harness.top(BoardSelector(dimension: "country", value: "NO")) == Array(expected.dropLast()))
        harness.checkpoint()
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
        #expect(try harness.stateHash(of: harness.recovered(from: harness.generation)) == harness.stateHash())
    }
}
