import EventHistories
import Events
import InMemoryPorts
import Jobs
import Leaderboards
import Logging
import LoggingSupport
import ShardModel
import Synchronization
import Testing

struct EventPublisherTests {
    /// Stores everything, but loses its response to a batch with a rare event.
    private final class Outlet: EventOutlet {
        let state = Mutex((events: [EventDocument](), place: OutletPlace?.none))

        func open() {}
        func place(of project: String) -> OutletPlace? { state.withLock { $0.place } }

        func publish(_ events: [EventDocument], of project: String, upTo place: OutletPlace) throws(FeedError) -> Bool {
            state.withLock { $0 = ($0.events + events, place) }
            if events.contains(where: { !$0.type.isBulk }) { throw .unavailable("timed out") }
            return true
        }
    }

    @Test(arguments: [(1000, 1000), (3000, 2000)])
    func `A rare event overtakes only a backlog, and is published once`(
        scoreCount: Int, expectedIndex: Int
    ) async throws {
        let (history, outlet, now) = (InMemoryHistory(), Outlet(), Timestamp(seconds: 1_800_000_000))
        let (shard, key) = (ShardID(1), LeaderboardKey(project: "p", id: "race"))
        var part = FeedPart(
            shard: shard, after: nil, place: ShardPoint(position: .start, number: 1, hash: .zero, epoch: 1))
        var outcome = SubmissionOutcome(status: .accepted)
        outcome.score = Score([.integer(7)])
        let run = FeedEvent.Scored(user: Array("ann".utf8), submitted: outcome.score, reachedAt: now, outcome: outcome)
        part.events = (0...scoreCount).map { index in
            let type: EventType = index < scoreCount ? .scoreChanged : .leaderboardDeleted
            let id = EventID(shard: shard, record: 1, operation: index, type: type, board: 0, chain: 0)
            return FeedEvent(id: id, at: now, key: key, content: type.isScore ? .score(run) : .deletion)
        }
        _ = try await history.take([part], upTo: nil, at: now)
        let publisher = EventPublisher(history, to: outlet, logger: KeptLog(.warning).logger)
        for isComplete in [false, true] {
            var places: [String: OutletPlace] = [:]
            #expect(try await publisher.publish(&places) == isComplete)
        }
        let events = outlet.state.withLock { $0.events }
        #expect(events.firstIndex { !$0.type.isBulk } == expectedIndex)
        #expect(events.count == scoreCount + 1 && Set(events.map(\.id)).count == events.count)
    }
}
