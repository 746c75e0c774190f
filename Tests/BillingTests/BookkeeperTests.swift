import Billing
import ControlPlane
import EventHistories
import Leaderboards
import Logging
import NodeCalls
import PortConformance
import ShardModel
import Synchronization
import Testing

@testable import Jobs

final class BookkeeperTests: NodeClock {
    private let control = InMemoryControlStore()
    private let store: InMemoryBillingStore
    private let time = Mutex(Timestamp(seconds: 0))
    private let note = AuditNote(actor: "test", action: "test", target: "", tenant: nil)
    private let tenant = Tenant(
        id: TenantID("acme")!, name: "Acme", plan: Plan.unlimited.id, createdAt: Timestamp(seconds: 0))
    private let posted = Mutex<[String]>([])

    init() async throws {
        store = InMemoryBillingStore(beside: control)
        _ = try await control.commit([.insert(.plan(.unlimited)), .insert(.tenant(tenant))], note, at: now())
        try await store.add(ExampleCharges.version, note, at: now())
    }

    func now() -> Timestamp { time.withLock { $0 } }
    func uptime() -> Duration { .zero }
    func randomNumber() -> UInt64 { 0 }
    func sleep(for duration: Duration) async throws {}

    /// A process that has just started reads a total of requests. Returns the ids of what it posts.
    @discardableResult
    private func step(_ moment: String, requests: UInt64, postFails: Bool = false, share: JobShare = .all) async throws
        -> [String]
    {
        time.withLock { $0 = Timestamp(rfc3339: "2026-\(moment):00Z")! }
        let project = Project(id: ProjectID("game")!, tenant: tenant.id, name: "Game", createdAt: tenant.createdAt)
        var usage = ProjectUsage()
        usage.counters.requestsReported = requests
        let meters = MeterReader(
            source: "log", start: tenant.createdAt,
            customers: { [(self.tenant, project, Quota(requestsPerMonth: 10_000))] },
            accounts: { [usage] _ in ["game": usage] }, webhooks: { [:] })
        posted.withLock { $0 = [] }
        let keeper = Bookkeeper(
            control, store, reading: meters,
            post: { notices in
                if postFails { throw FeedError.unavailable("gone") }
                self.posted.withLock { $0 = notices.map(\.id) }
            }, share: { share }, clock: self, logger: Logger(label: "billing") { _ in SwiftLogNoOpLogHandler() })
        var memory = Bookkeeper.Memory()
        try await keeper.step(&memory)
        return posted.withLock { $0 }
    }

    @Test("Each mark of a budget and of a limit is told once a month, also after an outage of the history")
    func warnings() async throws {
        try await store.setBudgets(
            [MonthlyBudget(.money(amount: DecimalAmount(rawValue: "100")!))], of: "acme", note, at: now())
        #expect(try await step("11-03T10:00", requests: 2109) == [])
        await #expect(throws: FeedError.self) { try await self.step("11-03T10:01", requests: 2110, postFails: true) }
        #expect(try await step("11-03T10:02", requests: 2110) == ["evt_budget_acme_2026-11_amount_10000_50"])
        #expect(try await step("11-04T10:00", requests: 3000) == [])
        #expect(try await step("11-05T10:00", requests: 5110) == ["evt_budget_acme_2026-11_amount_10000_80"])
        #expect(
            try await step("11-06T10:00", requests: 8000) == [
                "evt_budget_acme_2026-11_amount_10000_100", "evt_limit_game_2026-11_requests_10000_80",
            ])
        #expect(try await step("12-01T10:00", requests: 10_110) == ["evt_budget_acme_2026-12_amount_10000_50"])
    }

    @Test("A tenant whose data can't be read holds up no other's statements or warnings, and is closed later")
    func damagedTenant() async throws {
        let other = Tenant(id: TenantID("abel")!, name: "Abel", plan: Plan.unlimited.id, createdAt: tenant.createdAt)
        _ = try await control.commit([.insert(.tenant(other))], note, at: now())
        let month = ExampleCharges.november
        try await step("11-30T23:59", requests: 50)
        store.damageBudgets(of: "abel")
        #expect(try await step("12-03T00:00", requests: 8050) == ["evt_limit_game_2026-12_requests_10000_80"])
        #expect(store.statements(of: ["acme"], in: month...month).count == 1)
        #expect(store.firstOpenMonth() == month)
        store.damageBudgets(of: nil)
        try await step("12-03T00:01", requests: 8050)
        #expect(store.firstOpenMonth() == month.next)
    }

    @Test("Requests to a new node count although it crashed before its first reading")
    func earlyCrash() async throws {
        time.withLock { $0 = Timestamp(rfc3339: "2026-11-03T10:00:00Z")! }
        let project = Project(id: ProjectID("game")!, tenant: tenant.id, name: "Game", createdAt: now())
        var usage = ProjectUsage()
        usage.counters.requestsReported = 7
        func started() async throws -> Bookkeeper {
            let meters = MeterReader(
                source: "log", start: now(), customers: { [(self.tenant, project, Quota())] },
                accounts: { [usage] _ in ["game": usage] }, webhooks: { [:] })
            let keeper = Bookkeeper(
                control, store, reading: meters, post: { _ in }, share: { .all }, clock: self,
                logger: Logger(label: "billing"))
            try await keeper.storeBaseline()
            return keeper
        }
        _ = try await started()
        time.withLock { $0 = $0.advanced(by: .seconds(5)) }
        var memory = Bookkeeper.Memory()
        try await started().step(&memory)
        #expect(store.meterDays(of: ["acme"], in: now().day...now().day).map { $0.quantities[.requests] } == [7])
    }

    @Test("Each node closes its own tenants' statements, and the month waits for all of them")
    func sharedClosing() async throws {
        let (layout, month) = (ShardLayout(64), ExampleCharges.november)
        let shard = JobShare.shard(ofTenant: "acme", in: layout)
        try #require(shard != 0)
        // Without usage it gets no statement, which mustn't keep the month open.
        let idle = Tenant(id: TenantID("abel")!, name: "Abel", plan: Plan.unlimited.id, createdAt: tenant.createdAt)
        _ = try await control.commit([.insert(.tenant(idle))], note, at: now())
        let (coordinator, owner) = (JobShare(owning: [0], in: layout), JobShare(owning: [shard], in: layout))
        try await step("11-30T23:59", requests: 50)
        try await step("12-03T00:00", requests: 90, share: coordinator)
        // Beside an older node, all jobs belong to shard 0.
        try await step("12-03T00:00", requests: 90, share: JobShare(owning: [shard], in: nil))
        #expect(store.statements(of: ["acme"], in: month...month) == [])
        try await step("12-03T00:00", requests: 90, share: owner)
        try await step("12-03T00:01", requests: 90, share: owner)
        #expect(store.firstOpenMonth() == month)
        try await step("12-03T00:02", requests: 90, share: coordinator)
        #expect(store.firstOpenMonth() == month.next)
        #expect(
            store.statements(of: ["acme"], in: month...month) == [ExampleCharges.statement(of: "acme", requests: 50)])
    }

    @Test("A month closes 48 hours after its end")
    func closing() async throws {
        let months = ExampleCharges.november...ExampleCharges.november.next
        try await step("11-30T23:59", requests: 50)
        try await step("12-02T23:59", requests: 70)
        #expect(store.statements(of: ["acme"], in: months) == [])
        try await step("12-03T00:00", requests: 90)
        #expect(store.statements(of: ["acme"], in: months) == [ExampleCharges.statement(of: "acme", requests: 50)])
    }
}
