import Billing
import ControlPlane
import Formats
import HTTPTypes
import PortConformance
import Testing

@testable import AdminAPI
@testable import AdminUseCases
@testable import UseCases

@Suite struct BillingRouteTests {
    private let site: AdminSite
    private static let prices = "plans/unlimited/prices"

    init() async throws {
        site = try await AdminSite()
        _ = try await site.office.tenant()
        _ = try await site.office.project()
        for day in [21, 23] {
            _ = try await site.office.administration.billing.enter(
                ExampleCharges.round(at: "2026-11-\(day)T10:00:00Z", requests: 50))
        }
    }

    @Test("A day without a reading is null, and a quiet one is 0")
    func days() async throws {
        let answer = try await site.run { try await $0.get("projects/game/meters?days=3") }
        #expect(answer.items.map { $0["requests"] } == [.integer(50), .null, .integer(0)])
    }

    @Test("Prices begin at once the first time, and never again in a month that has begun")
    func versions() async throws {
        try await site.run { client throws in
            func set(_ base: String, _ more: String = "") async throws -> AdminSite.Answer {
                try await client.send(.put, Self.prices, #"{"currency":"EUR","base":"\#(base)"\#(more)}"#)
            }
            #expect(try await client.get("tenants/acme/statements/current").code == "unknown_statement")
            #expect(try await set("290").text("from") == "2026-11")
            #expect(try await set("29").text("from") == "2026-11")
            #expect(try await set("29.00").json["version"] == .integer(2))
            site.office.advance(seconds: 8 * 86_400)
            #expect(try await set("39", #","from":"2026-12""#).body.contains("The earliest is 2027-01"))
            #expect(try await set("39").text("from") == "2027-01")
            #expect(try await client.get("tenants/acme/statements/last").text("total") == "29.00")
        }
    }

    @Test(
        "Mistakes in prices are named with their fields",
        arguments: [
            (#"{"currency":"eur"}"#, "currency"), ("{}", "currency"), ("[]", "currency"),
            (#"{"currency":"EUR","base":0.1}"#, "base"),
            (#"{"meters":{"players":{}}}"#, "meters.players"),
            (#"{"meters":{"scores":{"tiers":[]}}}"#, "meters.scores.tiers"),
            (#"{"meters":{"scores":{"tiers":[{"up_to":5,"per_million":"1"}]}}}"#, "meters.scores.tiers[0].up_to"),
            (#"{"meters":{"scores":{"included":5,"tiers":[{"up_to":5},{}]}}}"#, "meters.scores.tiers[0].up_to"),
            (#"{"currency":"EUR","from":"2026-13"}"#, "from"),
        ])
    func mistakes(body: String, field: String) async throws {
        let answer = try await site.run { try await $0.send(.put, Self.prices, body) }
        #expect(answer.code == "invalid_fields" && answer.body.contains(#""field":"\#(field)""#), "\(answer.body)")
    }

    @Test(
        "Parameters that can't be meant are refused",
        arguments: [
            "projects/game/players/summary?days=401", "projects/game/activity?step=minute",
            "projects/game/trends?format=xml",
            "projects/game/meters?from=2026-11-01&days=3", "projects/game/leaderboards/a%00b/activity",
            "statements/9999-12",
            "tenants/acme/statements/current?format=stripe-meter", "tenants/acme/statements/current?from=2026-11-02",
            "tenants/acme/statements/current?format=lago&from=2026-11-02&to=2026-11-01",
        ])
    func parameters(path: String) async throws { #expect(try await site.run { try await $0.get(path) }.status == 400) }

    @Test("A statement whose days were changed behind its back isn't the same")
    func verification() async throws {
        try await site.office.administration.billing.add([ExampleCharges.statement(of: "acme", requests: 49)])
        let answer = try await site.run { try await $0.post("tenants/acme/statements/2026-11/verify") }
        #expect(answer.json["same"] == .boolean(false))
    }
}
