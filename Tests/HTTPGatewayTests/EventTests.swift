import AccessSupport
import ControlPlane
import EventHistories
import HTTPTypes
import InMemoryPorts
import Leaderboards
import ShardModel
import Testing

@testable import HTTPGateway

@Suite struct EventTests {
    /// A history with a created leaderboard and some removed entries for each of two leaderboards.
    private func history() async throws -> InMemoryHistory {
        let history = InMemoryHistory()
        var part = FeedPart(
            shard: ShardID(1), after: nil, place: ShardPoint(position: .start, number: 1, hash: .zero, epoch: 1))
        for (place, board) in ["race", "quiz"].enumerated() {
            let key = LeaderboardKey(project: "default", id: board)
            func event(_ operation: Int, _ type: EventType, _ content: FeedEvent.Content) -> FeedEvent {
                let id = EventID(
                    shard: ShardID(1), record: UInt64(place), operation: operation, type: type, board: 0, chain: 0)
                return FeedEvent(id: id, at: FakeService.now, key: key, content: content)
            }
            part.events.append(event(0, .leaderboardCreated, .definition(version: 1)))
            for (index, user) in ["ann", "bob"].enumerated() {
                let removal = FeedEvent.Removal(user: Array(user.utf8))
                part.events.append(event(index + 1, .entryRemoved, .removal(removal)))
            }
        }
        _ = try await history.take([part], upTo: nil, at: FakeService.now)
        return history
    }

    @Test("Events come page by page, and the last cursor leads to later ones")
    func pages() async throws {
        var gateway = Gateway()
        gateway.configuration.history = try await history()
        try await gateway.run { client in
            let first = try await client.get("/v1/events?limit=4")
            #expect(first.body.hasPrefix(#"{"events":[{"id":"evt_1_0_0_n0_00000000","type":"leaderboard.created","#))
            #expect(first.body.hasSuffix(#""more":true}"#))
            let second = try await client.get("/v1/events?limit=4&cursor=\(first.text("next")!)")
            #expect(second.body.ranges(of: #""id""#).count == 2 && second.body.hasSuffix(#""more":false}"#))
            let third = try await client.get("/v1/events?cursor=\(second.text("next")!)")
            #expect(third.body == #"{"events":[],"next":"\#(second.text("next")!)","more":false}"#)
            let found = try await client.get("/v1/events?type=entry.removed&leaderboard=quiz&user=bob")
            #expect(found.body.ranges(of: #""id""#).count == 1 && found.text("user") == "bob")
        }
    }

    @Test("An export has all events, as lines of JSON or as a table in which names stay text")
    func export() async throws {
        var gateway = Gateway()
        let history = try await history()
        var part = FeedPart(
            shard: ShardID(2), after: nil, place: ShardPoint(position: .start, number: 1, hash: .zero, epoch: 1))
        let id = EventID(shard: part.shard, record: 1, operation: 0, type: .entryRemoved, board: 0, chain: 0)
        let removal = FeedEvent.Removal(user: Array("=1+1,\"a\"".utf8), score: Score([.integer(7)]), rank: Rank(2))
        part.events = [
            FeedEvent(
                id: id, at: FakeService.now, key: LeaderboardKey(project: "default", id: "race"),
                content: .removal(removal))
        ]
        _ = try await history.take([part], upTo: nil, at: FakeService.now)
        gateway.configuration.history = history
        try await gateway.run { client in
            let lines = try await client.get("/v1/events/export?type=entry.removed")
            #expect(lines.headers[.contentType] == "application/x-ndjson")
            #expect(lines.body.split(separator: "\n").count == 5)
            let table = try await client.get("/v1/events/export?format=csv&user=%3D1%2B1%2C%22a%22")
            #expect(
                table.body == """
                    id,type,timestamp,leaderboard,user,score,previous_score,rank,previous_rank,window,season,accepted,hidden\r
                    evt_2_1_0_r0_00000000,entry.removed,2026-11-23T12:00:00Z,race,"'=1+1,""a\""",7,,2,,,,,\r\n
                    """)
            let wrong = try await client.get("/v1/events/export?format=xls")
            #expect(wrong.text("code") == "invalid_parameter")
        }
    }

    @Test(
        "Wrong parameters are named",
        arguments: [
            ("type=score.exploded", "invalid_parameter"), ("since=yesterday", "invalid_parameter"),
            ("limit=0", "invalid_parameter"), ("limit=1001", "invalid_parameter"), ("cursor=x", "invalid_cursor"),
            ("window=weekly", "unknown_parameter"),
        ])
    func problems(query: String, code: String) async throws {
        try await Gateway().run { client in
            let answer = try await client.get("/v1/events?\(query)")
            #expect(answer.text("code") == code)
        }
    }

    @Test("A time without its offset says so")
    func offset() async throws {
        try await Gateway().run { client in
            let answer = try await client.get("/v1/events?since=2026-12-24T18:00:00")
            #expect(answer.text("detail")?.contains("has no UTC offset") == true)
        }
    }

    @Test("A key for one leaderboard sees only its events")
    func restrictedKey() async throws {
        var gateway = Gateway()
        gateway.configuration.history = try await history()
        let access = try await gateway.opened()
        let key = try await access.addKey(20, of: "default", leaderboards: ["quiz"])
        try await gateway.run { client in
            let headers: HTTPFields = [.apiKey: key.text]
            let all = try await client.get("/v1/events", headers: headers)
            #expect(all.body.ranges(of: #""quiz""#).count == 3 && !all.body.contains("race"))
            let refused = try await client.get("/v1/events?leaderboard=race", headers: headers)
            #expect(refused.text("code") == "foreign_leaderboard")
        }
    }

    @Test("Without a history, and while it can't be read, clients are told so")
    func failures() async throws {
        var gateway = Gateway()
        let history = InMemoryHistory()
        gateway.configuration.history = history
        history.fail(with: .unavailable("the disk is gone"))
        try await gateway.run { client in
            let answer = try await client.get("/v1/events")
            #expect(answer.text("code") == "unavailable" && !answer.body.contains("disk"))
            #expect(try await client.get("/v1/events/export").text("code") == "unavailable")
        }
        gateway.configuration.history = nil
        try await gateway.run { client in
            let answer = try await client.get("/v1/events")
            #expect(answer.text("code") == "no_history")
        }
    }
}
