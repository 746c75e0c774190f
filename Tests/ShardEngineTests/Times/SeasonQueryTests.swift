import Leaderboards
import ShardEngine
import ShardModel
import Testing

@Suite("Queries about seasons")
struct SeasonQueryTests {
    private static let daily = WindowDefinition(name: "daily", schedule: .every(.daily))
    private static let cup = WindowDefinition(
        name: "cup",
        schedule: .fixed(
            from: Examples.start.advanced(by: .seconds(-60)), until: Examples.start.advanced(by: .seconds(60))))

    private func harness() -> ShardHarness {
        Examples.harness(LeaderboardDefinition(columns: [Examples.column()], windows: [Self.daily, Self.cup]))
    }

    @Test("A finished event shows its final ranking")
    func finishedEvent() throws {
        let harness = harness()
        try harness.enter("ann", 5)
        harness.now = harness.now.advanced(by: .seconds(120))
        for _ in 0..<2 {
            #expect(try harness.top(BoardSelector(window: "cup")) == ["1 ann"])
            #expect(try harness.top(BoardSelector(window: "cup", season: "previous")) == ["1 ann"])
            #expect(try harness.top(BoardSelector(window: "cup", season: "current")).isEmpty)
            try harness.closeDueSeasons()
            harness.checkpoint()
            harness.shard.evictSealedSeasons()
        }
    }

    @Test("The previous season is the one before today's, even if nobody played today")
    func previous() throws {
        let harness = harness()
        try harness.enter("ann", 5)
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        #expect(try harness.top(BoardSelector(window: "daily")).isEmpty)
        #expect(try harness.top(BoardSelector(window: "daily", season: "previous")) == ["1 ann"])
        try harness.enter("bob", 1)
        #expect(try harness.top(BoardSelector(window: "daily", season: "previous")) == ["1 ann"])
        #expect(try harness.top(BoardSelector(window: "daily")) == ["1 bob"])
    }

    @Test("All seasons are listed, the latest first, including the current one without scores")
    func list() throws {
        let harness = harness()
        try harness.enter("ann", 5)
        try harness.enter("bob", 6)
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        let seasons = try harness.shard.seasons(of: Examples.key, window: nil, now: harness.now)
        #expect(seasons.map(\.window) == ["daily", "daily", "cup"])
        #expect(seasons.map(\.entryCount) == [0, 2, 2] && seasons.map(\.isClosed) == [false, true, true])
        #expect(seasons[0].season.start == seasons[1].season.end)
        #expect(throws: Refusal.unknownWindow) {
            try harness.shard.seasons(of: Examples.key, window: "weekly", now: harness.now)
        }
    }

    @Test("A score that is late for one window counts in the others, and the response says which")
    func late() throws {
        let harness = harness()
        try harness.enter("ann", 5)
        let then = harness.now
        harness.now = harness.now.advanced(by: .seconds(120))
        try harness.closeDueSeasons()
        let outcome = try harness.enter("ann", 9, at: then)
        #expect(outcome.status == .accepted && outcome.rank == Rank(1))
        #expect(outcome.windows.map(\.isLate) == [false, true] && outcome.windows.map(\.accepted) == [true, false])
        #expect(
            try harness.shard.page(
                Examples.key, BoardSelector(window: "cup"), .from(offset: 0, limit: 1), metadata: false,
                now: harness.now
            ).entries[0].score == Score([.integer(5)]))
        harness.commit()
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
    }
}
