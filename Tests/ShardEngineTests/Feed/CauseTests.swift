import Leaderboards
import ShardEngine
import ShardModel
import Testing

@Suite("Work that a restore redoes")
struct CauseTests {
    /// Lets four days of seasons and entries run out, and returns the events that no request caused directly.
    private func events(delay: Duration) throws -> [FeedEvent] {
        var definition = LeaderboardDefinition(
            columns: [Examples.column()], windows: [WindowDefinition(name: "daily", schedule: .every(.daily))])
        (definition.expiry.idleDays, definition.expiry.seasonsKept) = (1, 1)
        let harness = Examples.harness(definition)
        harness.now = harness.now.advanced(by: delay)
        for user in ["ann", "bob", "ann", "cid"] {
            try harness.enter(user, 1)
            harness.now = harness.now.advanced(by: .seconds(86_400))
            try harness.closeDueSeasons()
            harness.commit()
        }
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        var (places, boards) = (RecordPlaces(), FeedBoards())
        return try places.events(of: harness.payloads, &boards).filter { $0.id.identity != 0 }
    }

    @Test("It has the same distinct event ids in other records")
    func stability() throws {
        let (first, second) = (try events(delay: .zero), try events(delay: .seconds(60)))
        let ids: [String] = first.map(\.id.description)
        let types: Set<EventType> = [.entryExpired, .leaderChanged, .seasonOpened, .seasonRemoved]
        #expect(Set(first.map(\.type)) == types)
        #expect(ids == second.map(\.id.description))
        #expect(Set(ids).count == ids.count)
        #expect(first.last?.id.chain != second.last?.id.chain)
    }

    @Test("Older logs have no causes")
    func olderLog() throws {
        var (places, boards) = (RecordPlaces(), FeedBoards())
        let events = try places.events(of: RecordedLog("expiry-without-causes").payloads, &boards)
        #expect(events.allSatisfy { $0.id.identity == 0 || $0.id.record == 1 })
    }
}
