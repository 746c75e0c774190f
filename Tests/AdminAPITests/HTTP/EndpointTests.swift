import EventHistories
import Events
import Formats
import HTTPTypes
import InMemoryPorts
import Leaderboards
import LoggingSupport
import ShardModel
import Testing

@testable import AdminAPI
@testable import AdminUseCases
@testable import UseCases

@Suite struct EndpointTests {
    private func site() async throws -> AdminSite {
        let site = try await AdminSite()
        _ = try await site.office.tenant()
        _ = try await site.office.project()
        return site
    }

    @Test("An endpoint is made, changed, replaced its secret, paused and deleted")
    func story() async throws {
        let site = try await site()
        try await site.run { client in
            let endpoints = "projects/game/endpoints"
            let made = try await client.post(
                endpoints, #"{"url":"https://hooks.example/laurel","types":["season.closed"],"leaderboards":["race*"]}"#
            )
            #expect(made.status == 201)
            let secret = try #require(made.text("secret"))
            #expect(WebhookSecret(secret) != nil)
            let id = try #require(made.text("id"))
            let one = "\(endpoints)/\(id)"
            #expect(made.headers[.location] == "/admin/v1/\(one)")
            let shown = try await client.get(one)
            #expect(!shown.body.contains("whsec_") && shown.text("status") == "active")
            #expect(shown.json["last_week"] == ["delivered": 0, "failed": 0, "waiting": 0])
            let changed = try await client.patch(
                one, #"{"url":"https://hooks.example/new","types":[],"ordered":false}"#)
            #expect(changed.text("url") == "https://hooks.example/new" && changed.json["types"] == [])
            #expect(changed.json["leaderboards"] == ["race*"] && changed.json["ordered"] == .boolean(false))
            let rotated = try await client.post("\(one)/rotate", #"{"overlap_seconds":60}"#)
            #expect(rotated.text("secret") != secret && rotated.text("old_secret_until") == "2026-11-23T12:01:00Z")
            // Other settings of the project leave it as it is, and don't show it.
            let settings = try await client.patch("projects/game/settings", #"{"cors_origins":["*"]}"#)
            #expect(settings.status == 200 && !settings.body.contains("hooks.example"))
            #expect(try await client.post("\(one)/pause").text("pause_reason") == "asked")
            #expect(try await client.post("\(one)/resume", #"{"skip_waiting":true}"#).text("status") == "active")
            #expect(try await client.get(endpoints).items.count == 1)
            #expect(try await client.send(.delete, one).status == 200)
            #expect(try await client.get(one).code == "unknown_endpoint")
            #expect(try await client.get(endpoints).items.isEmpty)
            let audit = try await client.get("audit?limit=100")
            #expect(audit.items.first?["action"] == "endpoint.delete")
            #expect(!audit.body.contains("whsec_") && !site.log.text.contains("whsec_"))
        }
    }

    @Test(
        "What can't be an endpoint is refused with the reason",
        arguments: [
            (#"{}"#, "url missing_field"), (#"{"url":"https://10.0.0.7/x"}"#, "url invalid_value"),
            (#"{"url":"http://hooks.example/x"}"#, "url invalid_value"),
            (#"{"url":"https://a.example","types":["score.changed"]}"#, "types[0] invalid_value"),
            (#"{"url":"https://a.example","types":["x"]}"#, "types[0] invalid_value"),
            (#"{"url":"https://a.example","leaderboards":["*x"]}"#, "leaderboards[0] invalid_value"),
            (#"{"url":"https://a.example","ordered":1}"#, "ordered wrong_type"),
        ])
    func mistakes(body: String, problem: String) async throws {
        let site = try await site()
        try await site.run { client in
            let answer = try await client.post("projects/game/endpoints", body)
            #expect(answer.code == "invalid_fields", "\(answer.body)")
            guard case .array(let errors)? = answer.json["errors"] else { return }
            let found = errors.map { error in
                ["field", "code"].map { if case .string(let text)? = error[$0] { text } else { "" } }
                    .joined(separator: " ")
            }
            #expect(found == [problem], "\(answer.body)")
        }
    }

    @Test("Deliveries are listed, sent again, tried and replayed")
    func deliveries() async throws {
        let site = try await site()
        let history = site.office.history
        try await site.run { client in
            let made = try await client.post("projects/game/endpoints", #"{"url":"https://hooks.example/laurel"}"#)
            let id = try #require(made.text("id"))
            let one = "projects/game/endpoints/\(id)"
            let key = EndpointKey(project: "game", id: id)
            var failed = (1...3).map { number in
                Delivery(
                    of: "evt_\(number)", "season.closed", about: "race", to: key, at: .start, queuedAt: Office.start)
            }
            _ = try await history.take(failed, for: key, from: .start, to: .start)
            failed[0].state = .failed
            failed[0].last = DeliveryAttempt.Result(status: 500, milliseconds: 7)
            try await history.note([
                (failed[0], DeliveryAttempt(at: Office.start, failed[0].last!, answer: "no \"way\""))
            ])
            let first = try await client.get("\(one)/deliveries?limit=2")
            #expect(first.items.map { $0["event"] } == ["evt_3", "evt_2"])
            let next = try await client.get("\(one)/deliveries?limit=2&cursor=\(#require(first.text("next")))")
            #expect(next.items.map { $0["event"] } == ["evt_1"] && next.text("next") == nil)
            #expect(try await client.get("\(one)/deliveries?state=failed").items.count == 1)
            #expect(try await client.get("\(one)/deliveries?state=lost").code == "invalid_parameter")
            #expect(try await client.get("\(one)/deliveries?cursor=x").code == "invalid_cursor")
            let tried = try await client.get("\(one)/deliveries/evt_1")
            #expect(
                tried.json["tried"] == [
                    [
                        "answer": "no \"way\"", "at": "2026-11-23T12:00:00Z", "milliseconds": 7, "problem": .null,
                        "status": 500,
                    ]
                ])
            #expect(try await client.get("\(one)/deliveries/evt_9").code == "unknown_delivery")
            #expect(try await client.post("\(one)/replay", #"{"only_failed":true,"dry_run":true}"#).json["events"] == 1)
            #expect(try await client.post("\(one)/deliveries/evt_1/retry").text("state") == "waiting")
            #expect(try await client.post("\(one)/replay", #"{"only_failed":true}"#).json["events"] == 0)
            let test = try await client.post("\(one)/test", #"{"leaderboard":"race"}"#)
            #expect(test.text("type") == "season.closed" && test.text("event")?.hasPrefix("evt_test_") == true)
            let waiting = try await history.waiting(for: key, limit: 10)
            #expect(waiting.contains { $0.details == #""test":true,"leaderboard":"race","entries":0"# })
            #expect(try await client.post("\(one)/test", #"{"leaderboard":"none"}"#).code == "not_possible")
        }
    }
}
