import EventHistories
import Formats
import InMemoryPorts
import Leaderboards
import ShardModel
import Testing

@testable import AdminAPI
@testable import AdminUseCases
@testable import UseCases

@Suite struct FeedTests {
    @Test("Events of a project are listed with a cursor for later ones, and the history says what it lacks")
    func events() async throws {
        let site = try await AdminSite()
        _ = try await site.office.tenant()
        _ = try await site.office.project()
        var part = FeedPart(
            shard: ShardID(3), after: nil, place: ShardPoint(position: .start, number: 9, hash: .zero, epoch: 1))
        part.gap = FeedGap(records: 2...4, reason: .cut)
        part.events = ["race", "quiz"].enumerated().map { place, board in
            let id = EventID(
                shard: part.shard, record: 9, operation: place, type: .leaderboardDeleted, board: 0, chain: 0)
            return FeedEvent(
                id: id, at: Office.start, key: LeaderboardKey(project: "game", id: board), content: .deletion)
        }
        _ = try await site.office.history.take([part], upTo: nil, at: Office.start)
        try await site.run { client in
            let first = try await client.get("projects/game/events?limit=1")
            #expect(
                first.body
                    == #"{"items":[{"id":"evt_3_9_0_d0_00000000","type":"leaderboard.deleted","timestamp":"2026-11-23T12:00:00Z","data":{"leaderboard":"race"}}],"next":"1-1","more":true}"#
            )
            #expect(try await client.get("projects/game/events?cursor=1-1").items.count == 1)
            #expect(try await client.get("projects/game/events?cursor=1").code == "invalid_cursor")
            for types in ["x", "", "leaderboard.deleted,"] {
                #expect(try await client.get("projects/game/events?type=\(types)").code == "invalid_parameter")
            }
            #expect(try await client.get("projects/game/events?since=x").code == "invalid_parameter")
            #expect(try await client.get("projects/none/events").code == "unknown_project")
            let feed = try await client.get("feed")
            #expect(
                feed.body
                    == #"{"waiting_bytes":7,"held_bytes_max":100,"waiting_records":null,"problem":"the disk is gone","gaps":[{"shard":3,"first_record":2,"last_record":4,"reason":"cut","at":"2026-11-23T12:00:00Z"}]}"#
            )
            site.office.history.fail(with: .unavailable("away"))
            #expect(try await client.get("projects/game/events").code == "unavailable")
        }
    }
}
