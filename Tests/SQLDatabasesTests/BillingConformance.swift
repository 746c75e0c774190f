import Billing
import ControlPlane
import Leaderboards
import PortConformance
import Testing

@testable import SQLDatabases

/// What every `BillingStore` must do.
struct BillingConformance {
    /// Nil: in memory.
    static let engines: [Engine?] = [nil, .sqlite, .postgres]
    private let november = ExampleCharges.november

    private func with(_ engine: Engine?, _ body: (any BillingStore, any ControlStore) async throws -> Void) async throws
    {
        let place = try await engine?.placeForStore()
        let control: any ControlStore = try await place?.open() ?? InMemoryControlStore()
        try await body(control as? any BillingStore ?? InMemoryBillingStore(beside: control), control)
        await control.close()
        withExtendedLifetime(place) {}
    }

    /// Enters rounds, and returns the requests and entries of each day.
    private func days(_ store: any BillingStore, _ rounds: MeterRound...) async throws -> [[Int64]] {
        for round in rounds { _ = try await store.enter(round) }
        let days = try await store.meterDays(of: ["acme", "other"], in: november.days).sorted { $0.day < $1.day }
        return days.map { [$0.quantities[.requests], $0.quantities[.entries]] }
    }

    private func round(
        _ time: String, _ requests: Int64, _ entries: Int64 = 0, from source: String = "eu", isNew: Bool = true
    ) -> MeterRound {
        ExampleCharges.round(
            at: "2026-11-\(time):00Z", requests: requests, entries: entries, source: source, isNew: isNew)
    }

    @Test(arguments: engines)
    func `Rounds that are repeated or overtaken count once, and a quiet day has zeros`(_ engine: Engine?) async throws {
        try await with(engine) { store, _ in
            let found = try await days(
                store, round("03T10:00", 5, 2), round("03T10:00", 5, 2), round("03T10:02", 9, 4),
                round("03T10:01", 7, 3),
                round("05T00:00", 8, 4), round("05T00:01", 10, 1), round("06T00:00", 10, 1))
            #expect(found == [[9, 4], [1, 1], [0, 1]])
            #expect(try await store.keyDays(of: "game", in: november.days).map(\.requests) == [9, 1])
        }
    }

    @Test(arguments: engines)
    func `Regions add up, and a restored log doesn't count its past again`(_ engine: Engine?) async throws {
        try await with(engine) { store, _ in
            #expect(
                try await days(store, round("03T10:00", 5, 2), round("03T10:01", 30, 10, from: "us")) == [[35, 12]])
            let restored = try await days(
                store, round("03T12:00", 35, 12, from: "new", isNew: false),
                round("03T12:01", 36, 12, from: "new", isNew: false))
            #expect(restored == [[36, 12]])
        }
    }

    @Test(arguments: engines)
    func `A node's share counts once, with a slow clock too, but can't begin a log`(_ engine: Engine?) async throws {
        func share(_ time: String, _ requests: Int64) -> MeterRound {
            var partial = round(time, requests, isNew: false)
            partial.isPartial = true
            return partial
        }
        try await with(engine) { store, _ in
            #expect(try await days(store, share("03T10:00", 100)).isEmpty)
            #expect(try await days(store, round("03T10:02", 100, isNew: false), share("03T10:01", 107)) == [[7, 0]])
            let overlapping = try await days(
                store, round("03T10:03", 109), share("03T10:03", 108), share("03T10:04", 110))
            #expect(overlapping == [[10, 0]])
            #expect(try await store.keyDays(of: "game", in: november.days).map(\.requests) == [10])
        }
    }

    @Test(arguments: engines)
    func `Nothing changes a closed month`(_ engine: Engine?) async throws {
        try await with(engine) { store, _ in
            #expect(try await store.firstOpenMonth() == nil)
            _ = try await store.enter(round("03T10:00", 50))
            #expect(try await store.firstOpenMonth() == november)
            let first = ExampleCharges.statement(of: "acme", requests: 50)
            try await store.add([first])
            try await store.add([ExampleCharges.statement(of: "acme", requests: 99)])
            try await store.noteWarnings(["a"], in: november)
            try await store.noteWarnings(["b"], in: november.next)
            try await store.noteClosed(november)
            #expect(try await days(store, round("04T10:00", 70)) == [[50, 0]])
            #expect(try await store.statements(of: ["acme"], in: november...november) == [first])
            #expect(try await store.firstOpenMonth() == nil)
            #expect(try await store.givenWarnings(among: ["a", "b", "c"]) == ["b"])
        }
    }

    @Test(arguments: engines)
    func `Prices and budgets come with their lines in the audit log`(_ engine: Engine?) async throws {
        try await with(engine) { store, control in
            try await store.add(ExampleCharges.version, .example, at: .example)
            await #expect(throws: ControlError.conflict("plan unlimited")) {
                try await store.add(ExampleCharges.version, .example, at: .example)
            }
            let budgets = [MonthlyBudget(.usage(meter: .scores, quantity: 7))]
            try await store.setBudgets(budgets, of: "acme", .example, at: .example)
            try await store.setBudgets([], of: "other", .example, at: .example)
            #expect(try await store.prices(of: ["unlimited"]) == PriceList([ExampleCharges.version]))
            #expect(try await store.budgets(of: ["acme", "other"]) == ["acme": budgets])
            #expect(try await control.audit(of: nil, before: nil, limit: 9).count == 3)
        }
    }

    @Test(arguments: engines)
    func `A stale subscription is refused together with its other writes`(_ engine: Engine?) async throws {
        try await with(engine) { store, control in
            let new = Subscription(tenant: TenantID("acme")!)
            try await store.save(new)
            var stored = try #require(try await store.subscription(of: new.tenant))
            stored.customer = "cus_1"
            try await store.save(stored, with: [.insert(.plan(.free))], .example, at: .example)
            for stale in [new, stored] {
                await #expect(throws: ControlError.conflict("The subscription of tenant acme")) {
                    try await store.save(stale, with: [.insert(.plan(.studio))], .example, at: .example)
                }
            }
            #expect(try await control.plans().map(\.id) == [Plan.free.id])
            #expect(try await store.subscription(ofCustomer: "cus_1")?.version == 2)
            #expect(try await store.subscriptions(after: nil, limit: 9).count == 1)
            #expect(try await store.subscriptions(after: "acme", limit: 9) == [])
        }
    }

    @Test(arguments: engines)
    func `An offer replaces the plan's earlier one`(_ engine: Engine?) async throws {
        try await with(engine) { store, _ in
            var offer = Offer(plan: Plan.studio.id)
            try await store.save(offer, .example, at: .example)
            offer.isWithdrawn = true
            try await store.save(offer, .example, at: .example)
            #expect(try await store.offers() == [offer])
        }
    }

    @Test func `Stored subscriptions keep their form`() throws {
        let text = """
            {"checkout":"cs_1","customer":"cus_1","remote":{"endSeconds":9,"endsWithPeriod":true,"id":"sub_1","plan":"studio",\
            "prices":{"si_1":{"amount":1,"currency":"EUR","id":"price_1","meterID":"mtr_1"}},"startDay":3,"status":"past_due"},\
            "scheduled":{"from":"studio","plan":"free","reason":"payment_failed","seconds":9},"tenant":"acme",\
            "unreported":{"firstDay":3,"lastDay":4,"meters":["mtr_1"]},"version":2}
            """
        #expect(StoredDocument.text(try StoredDocument.value(Subscription.self, text)) == text)
    }

    @Test func `Stored statements and budgets keep their form`() throws {
        let lines = ["scores", "entries", "stored_bytes", "webhooks"].map {
            #",{"amount":0,"meter":"\#($0)","quantity":0}"#
        }.joined()
        let statement = """
            {"base":2900,"closingTime":1796256000000,"lines":[{"amount":40,"meter":"requests","quantity":50}\(lines)],\
            "month":24322,"name":"Acme","reportedDayCount":1,"tenant":"acme","version":{"from":24322,"number":1,"plan":"unlimited",\
            "prices":{"base":"29","currency":"EUR","issuer":[],"meters":[{"included":10,"meter":"requests","tiers":[{"perMillion":"10000"}]}]}}}
            """
        #expect(StoredDocument.text(ExampleCharges.statement(of: "acme", requests: 50)) == statement)
        let budgets = [
            MonthlyBudget(.money(amount: .zero), percents: []),
            MonthlyBudget(.usage(meter: .scores, quantity: 7), percents: [80]),
        ]
        #expect(
            StoredDocument.text(budgets)
                == #"[{"limit":{"money":{"amount":"0"}},"percents":[]},{"limit":{"usage":{"meter":"scores","quantity":7}},"percents":[80]}]"#
        )
    }
}
