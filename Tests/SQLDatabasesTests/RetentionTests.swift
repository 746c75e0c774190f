import ControlPlane
import EventHistories
import Leaderboards
import PostgresSupport
import ShardModel
import Testing

@testable import SQLDatabases

/// Tests/API has the purges of a real node, which uses SQLite.
struct RetentionTests {
    @Test("A purge in Postgres removes more than a batch of events, and only those of its project")
    func events() async throws {
        let history = try await SQLHistory.postgres(try await TestServer.shared.value.makeDatabase())
        let now = try #require(Timestamp(rfc3339: "2026-12-24T12:00:00Z"))
        let shard = ShardID(1)
        var part = FeedPart(
            shard: shard, after: nil, place: ShardPoint(position: .start, number: 1, hash: .zero, epoch: 1))
        part.events = (0...2500).map { place in
            let id = EventID(shard: shard, record: 1, operation: place, type: .userErased, board: 0, chain: 0)
            let key = LeaderboardKey(project: place == 0 ? "kept" : "gone", id: "")
            return FeedEvent(id: id, at: now, key: key, content: .erasure(user: Array("u\(place)".utf8)))
        }
        _ = try await history.take([part], upTo: nil, at: now)
        #expect(try await history.erasures(in: "gone", after: .start).count == 2500)
        try await history.purge(project: "gone")
        #expect(try await history.erasures(in: "gone", after: .start).isEmpty)
        #expect(try await history.erasures(in: "kept", after: .start).count == 1)
        #expect(try await history.lastEventPlaces().keys.sorted() == ["kept"])
        await history.close()
    }
}
