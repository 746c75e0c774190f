import Leaderboards
import ShardModel
import Synchronization
import Testing

@testable import HTTPGateway

@Suite struct PastTests {
    private static let definition = #"""
        {"id":"race","columns":[{"name":"points","type":"integer"}],"windows":[
            {"name":"days","every":"day","snapshots":7},{"name":"months","every":"month","snapshots":12}]}
        """#

    /// Two days and a month have been kept, and a day is running.
    private func gateway() -> Gateway {
        let gateway = Gateway()
        func season(_ window: String, _ id: String, _ start: String, _ end: String, isClosed: Bool = true)
            -> SeasonDescription
        {
            let season = Season(id: id, start: Timestamp(rfc3339: start)!, end: Timestamp(rfc3339: end)!)
            return SeasonDescription(window: window, season: season, entryCount: 1, isClosed: isClosed)
        }
        gateway.service.hasSeasons([
            season("days", "2026-11-23", "2026-11-23T00:00:00Z", "2026-11-24T00:00:00Z", isClosed: false),
            season("days", "2026-11-22", "2026-11-22T00:00:00Z", "2026-11-23T00:00:00Z"),
            season("days", "2026-11-20", "2026-11-20T00:00:00Z", "2026-11-21T00:00:00Z"),
            season("months", "2026-10", "2026-10-01T00:00:00Z", "2026-11-01T00:00:00Z"),
        ])
        return gateway
    }

    @Test(
        "A time leads to the latest snapshot before it, of whichever window",
        arguments: [
            ("2026-11-23T08:00:00Z", "days", "2026-11-22"), ("2026-11-23T00:00:00Z", "days", "2026-11-22"),
            ("2026-11-22T23:59:59Z", "days", "2026-11-20"), ("2026-11-20T08:00:00Z", "months", "2026-10"),
        ])
    func at(time: String, window: String, season: String) async throws {
        let gateway = gateway()
        try await gateway.run { client in
            #expect(try await client.post("/v1/leaderboards", Self.definition).status == 201)
            try await client.submit("race", "ann", "3")
            for path in ["top?at=\(time)", "rank/ann?at=\(time)", "around/ann?at=\(time)&radius=1"] {
                #expect(try await client.get("/v1/leaderboards/race/\(path)").status == 200)
                let board = gateway.service.state.withLock { $0.lastBoard }
                #expect(board == BoardSelector(window: window, season: season), "\(path)")
            }
        }
    }

    @Test("Entries say how far they have moved since a time")
    func since() async throws {
        try await gateway().run { client in
            _ = try await client.post("/v1/leaderboards", Self.definition)
            for (user, score) in [("ann", "3"), ("bob", "2")] { try await client.submit("race", user, score) }
            let page = try await client.get("/v1/leaderboards/race/top?since=2026-11-23T08:00:00Z")
            #expect(page.body.ranges(of: #""moved":0"#).count == 2)
            #expect(page.text("moved_since") == "2026-11-23T00:00:00Z")
            let rank = try await client.get("/v1/leaderboards/race/rank/bob?since=2026-11-23T08:00:00Z")
            #expect(rank.body.contains(#""moved":0,"moved_since":"2026-11-23T00:00:00Z""#))
        }
    }

    @Test("What can't be asked is explained")
    func refusals() async throws {
        try await gateway().run { client in
            _ = try await client.post("/v1/leaderboards", Self.definition)
            try await client.createSum("plain")
            for (path, code) in [
                ("race/top?at=2026-10-31T00:00:00Z", "unknown_season"), ("race/top?at=yesterday", "invalid_parameter"),
                ("race/top?at=2026-11-23T00:00:00Z&window=days", "invalid_parameter"),
                ("race/top?since=2026-11-23T00:00:00Z&order=asc", "invalid_parameter"),
                ("plain/top?at=2026-11-23T00:00:00Z", "unknown_season"),
            ] {
                #expect(try await client.get("/v1/leaderboards/\(path)").text("code") == code, "\(path)")
            }
        }
    }
}
