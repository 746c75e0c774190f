import EventHistories
import Events
import Leaderboards
import PortConformance
import PostgresSupport
import ShardModel
import TestSupport
import Testing

@testable import SQLDatabases

struct HistoryTests {
    /// Empty tables are cheaper to copy than to create.
    private static let migrated = Task {
        let template = try await TestServer.shared.value.makeDatabase()
        try await SQLHistory.postgres(template).close()
        return template
    }

    @Test(arguments: HistoryConformance.checks)
    func `A history in SQLite keeps the promises`(_ check: HistoryConformance.Check) async throws {
        try await TemporaryDirectory.with { directory in
            let history = try await SQLHistory.sqlite(path: directory.path + "/history.sqlite")
            try await check.run(on: history)
            await history.close()
        }
    }

    @Test(arguments: HistoryConformance.checks)
    func `A history in Postgres keeps the promises`(_ check: HistoryConformance.Check) async throws {
        let database = try await TestServer.shared.value.makeDatabase(copying: Self.migrated.value)
        let history = try await SQLHistory.postgres(database)
        try await check.run(on: history)
        await history.close()
    }

    @Test func `A search for a rare event is divided, and finds it`() async throws {
        try await TemporaryDirectory.with { directory in
            let history = try await SQLHistory.sqlite(path: directory.path + "/history.sqlite")
            var part = FeedPart(
                shard: ShardID(1), after: nil, place: ShardPoint(position: .start, number: 1, hash: .zero, epoch: 1))
            let now = Timestamp(rfc3339: "2026-12-24T12:00:00Z")!
            part.events = (0...60_000).map { place in
                let type = place == 60_000 ? EventType.leaderboardDeleted : .leaderboardCreated
                let id = EventID(shard: part.shard, record: 1, operation: place, type: type, board: 0, chain: 0)
                return FeedEvent(
                    id: id, at: now, key: LeaderboardKey(project: "p", id: "race"),
                    content: place == 60_000 ? .deletion : .definition(version: 1))
            }
            _ = try await history.take([part], upTo: nil, at: now)
            var query = EventQuery(project: "p")
            query.types = [.leaderboardDeleted]
            let first = try await history.events(query)
            #expect(first.events.isEmpty && first.hasMore && first.end == EventPlace(turn: 1, number: 50_000))
            query.after = first.end
            let second = try await history.events(query)
            #expect(second.events.map(\.type) == [.leaderboardDeleted] && !second.hasMore)
            await history.close()
        }
    }

    @Test func `Old events go by whole months, and a search goes through those that stay`() async throws {
        try await TemporaryDirectory.with { directory in
            let path = directory.path + "/history.sqlite"
            let history = try await SQLHistory.sqlite(path: path, keepingDays: 40)
            var last: FeedPart?
            for month in 1...6 {
                let now = Timestamp(rfc3339: "2026-0\(month)-15T00:00:00Z")!
                var part = FeedPart(
                    shard: ShardID(1), after: last?.place,
                    place: ShardPoint(position: .start, number: UInt64(month), hash: .zero, epoch: 1))
                let id = EventID(
                    shard: ShardID(1), record: UInt64(month), operation: 0, type: .leaderboardDeleted, board: 0,
                    chain: 0)
                part.events = [
                    FeedEvent(id: id, at: now, key: LeaderboardKey(project: "p", id: "race"), content: .deletion)
                ]
                #expect(try await history.take([part], upTo: nil, at: now) == [part.shard])
                last = part
            }
            // The fourth month ended 31 days before the sixth began to be written, the third 61.
            var query = EventQuery(project: "p")
            let records = try await history.events(query).events.map { $0.id.split(separator: "_")[2] }
            #expect(records == ["4", "5", "6"])
            query.limit = 2
            let first = try await history.events(query)
            #expect(first.events.count == 2 && first.hasMore)
            query.after = first.end
            #expect(try await history.events(query).events.count == 1)
            await history.close()
        }
    }
}
