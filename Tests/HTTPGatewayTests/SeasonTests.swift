import HTTPTypes
import Leaderboards
import ShardModel
import Testing

@testable import HTTPGateway

@Suite struct SeasonTests {
    private func season(_ window: String, _ id: String, isClosed: Bool = true) -> SeasonDescription {
        let start = Timestamp(rfc3339: "\(id)T00:00:00Z")!
        return SeasonDescription(
            window: window, season: Season(id: id, start: start, end: start.advanced(by: .seconds(86_400))),
            entryCount: 3,
            isClosed: isClosed)
    }

    @Test("A season ends early, if it is the one that is meant")
    func end() async throws {
        let gateway = Gateway()
        gateway.service.hasSeasons([season("d", "2026-11-23", isClosed: false), season("d", "2026-11-22")])
        try await gateway.run { client in
            _ = try await client.post("/v1/leaderboards", #"{"id":"a","windows":[{"name":"d","every":"day"}]}"#)
            let path = "/v1/leaderboards/a/seasons/end"
            #expect(try await client.post(path, "").text("code") == "invalid_parameter")
            #expect(try await client.post("\(path)?window=d&season=2026-11-22", "").text("code") == "unknown_season")
            let ended = try await client.post("\(path)?window=d&season=2026-11-23", "")
            #expect(ended.status == 200 && ended.text("season") == "2026-11-23")
        }
    }

    @Test("Seasons are listed page by page, even if some begin or disappear in between")
    func list() async throws {
        let gateway = Gateway()
        let days = ["2026-11-23", "2026-11-22", "2026-11-21"].map { season("d", $0, isClosed: $0 < "2026-11-23") }
        let others = ["2026-11-23", "2026-11-22"].map { season("e", $0) }
        gateway.service.hasSeasons(days + others)
        try await gateway.run { client in
            _ = try await client.post(
                "/v1/leaderboards", #"{"id":"a","windows":[{"name":"d","every":"day"},{"name":"e","every":"day"}]}"#)
            let path = "/v1/leaderboards/a/seasons"
            let first = try await client.get("\(path)?limit=2")
            #expect(
                first.body.hasPrefix(
                    #"{"seasons":[{"window":"d","season":"2026-11-23","begin":"2026-11-23T00:00:00Z","end":"2026-11-24T00:00:00Z","entries":3,"final":false},{"window":"d","season":"2026-11-22","#
                ))
            gateway.service.hasSeasons([season("d", "2026-11-24")] + days.dropLast() + others)
            let second = try await client.get("\(path)?limit=2&cursor=\(first.text("next")!)")
            #expect(second.body.hasPrefix(#"{"seasons":[{"window":"e","season":"2026-11-23","#))
            #expect(second.text("next") == nil)
            #expect(try await client.get("\(path)?window=e").body.hasPrefix(#"{"seasons":[{"window":"e","#))
            #expect(try await client.get("\(path)?window=x").text("code") == "unknown_window")
            #expect(
                try await client.get("\(path)?window=e&cursor=\(first.text("next")!)").text("code") == "invalid_cursor")
        }
    }
}
