import Leaderboards
import ShardEngine
import ShardModel
import Testing

@Suite("Stored results")
struct ResultTests {
    private let key = Examples.key
    private let ended = BoardSelector(window: "day", season: BoardSelector.previousSeason)

    /// Ann has won a closed season, ahead of Bob, and is then erased.
    private func erasedWinner() throws -> ShardHarness {
        var definition = LeaderboardDefinition(
            columns: [Examples.column("points", .integer, .descending, .best)],
            windows: [WindowDefinition(name: "day", schedule: .every(CalendarCycle(.day)))])
        var gold = Reward(name: "gold", window: "day")
        gold.rank = 1
        definition.contest.rewards = [gold]
        let harness = Examples.harness(definition)
        try harness.enter("ann", 2)
        try harness.enter("bob", 1)
        harness.now = harness.now.advanced(by: .seconds(86400))
        try harness.closeDueSeasons()
        harness.commit()
        _ = try harness.command { shard, record throws(Refusal) in
            try shard.erase(key, user: Array("ann".utf8), into: &record)
        }.get()
        harness.commit()
        return harness
    }

    private func result(in shard: Shard, of harness: ShardHarness) throws -> SeasonResult {
        try shard.results.result(key, ended, of: nil, at: 0..<10, now: harness.now)
    }

    @Test(
        "Places are kept and ids are stable except in older logs, and both forms replay",
        arguments: [false, true])
    func forms(isNew: Bool) throws {
        let harness = try isNew ? erasedWinner() : ShardHarness(replaying: "erased-winner")
        let expected = try result(in: harness.shard, of: harness)
        #expect(expected.places.map(\.rank) == [isNew ? 2 : 1])
        #expect(try SeasonResult.decode(expected.encoded) == expected)
        #expect(try result(in: harness.replayed(), of: harness) == expected)
        #expect(try harness.replayed().stateHash() == harness.stateHash())

        var (places, boards) = (RecordPlaces(), FeedBoards())
        let stable = try places.events(of: harness.payloads, &boards).filter { $0.id.seasonIdentity != nil }
        #expect(stable.map(\.type) == (isNew ? [.seasonClosed, .seasonSettled, .resultSettled] : []))

        harness.checkpoint()
        try harness.restart()
        #expect(try harness.top(ended) == ["1 bob"])
        #expect(try result(in: harness.shard, of: harness) == expected)
    }

    @Test("A result that was held during an upgrade settles afterwards, also from disk")
    func settlesLater() throws {
        let harness = try ShardHarness(replaying: "held-result")
        #expect(try result(in: harness.shard, of: harness).state == .held)
        harness.checkpoint()
        try harness.restart()
        // One step loads the leaderboard, and the next its season.
        for _ in 0..<2 { try harness.closeDueSeasons() }
        harness.commit()
        #expect(!harness.shard.hasDueWork(at: harness.now))
        #expect(try result(in: harness.shard, of: harness).state == .settled)
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }
}
