package import Billing
package import ControlPlane
package import Leaderboards
import Synchronization

/// Billing without a disk.
package final class InMemoryBillingStore: BillingStore {
    private struct State {
        var sources: [String: MeterRound.Source] = [:]
        var days: [Int: [String: MeterDay]] = [:]
        var keys: [KeyDay] = []
        var versions: [PriceVersion] = []
        var statements: [Statement] = []
        var closed = Month(day: 0)
        var budgets: [String: [MonthlyBudget]] = [:]
        var warnings: [String: Month] = [:]
        var damaged: String?
        var offers: [PlanID: Offer] = [:]
        var subscriptions: [TenantID: Subscription] = [:]
    }

    private let state = Mutex(State())
    /// Has the audit log.
    private let control: any ControlStore

    package init(beside control: any ControlStore) { self.control = control }

    package func enter(_ round: MeterRound) -> Set<String> {
        state.withLock { state in
            let day = round.at.day
            guard Month(day: day) > state.closed,
                let changes = round.changes(after: state.sources, today: Array((state.days[day] ?? [:]).values))
            else { return [] }
            var source = MeterRound.Source(readAt: round.at)
            source.totals = changes.totals.merging(state.sources[round.source]?.totals ?? [:]) { new, _ in new }
            state.sources[round.source] = source
            for changed in changes.days { state.days[day, default: [:]][changed.project] = changed }
            state.keys += changes.keys
            return Set(changes.days.map(\.tenant))
        }
    }

    package func meterDays(of tenants: [String], in days: ClosedRange<Int>) -> [MeterDay] {
        state.withLock { $0.days.values.flatMap(\.values) }.filter { days ~= $0.day && tenants.contains($0.tenant) }
    }

    package func keyDays(of project: String, in days: ClosedRange<Int>) -> [KeyDay] {
        let parts = state.withLock { $0.keys }.filter { days ~= $0.day && $0.project == project }
        return Dictionary(grouping: parts) { "\($0.day) \($0.key)" }.sorted { $0.key < $1.key }.map { _, same in
            KeyDay(project: project, day: same[0].day, key: same[0].key, requests: same.reduce(0) { $0 + $1.requests })
        }
    }

    package func prices(of plans: Set<String>) -> PriceList {
        PriceList(state.withLock { $0.versions }.filter { plans.contains($0.plan) })
    }

    package func add(_ version: PriceVersion, _ note: AuditNote, at now: Timestamp) async throws(ControlError) {
        guard prices(of: [version.plan]).versions(of: version.plan).count < version.number else {
            throw .conflict("plan \(version.plan)")
        }
        try await control.commit([], note, at: now)
        state.withLock { $0.versions.append(version) }
    }

    package func firstOpenMonth() -> Month? {
        state.withLock { state in state.days.keys.map { Month(day: $0) }.filter { $0 > state.closed }.min() }
    }

    package func add(_ new: [Statement]) {
        for statement in new where statements(of: [statement.tenant], in: statement.month...statement.month).isEmpty {
            state.withLock { $0.statements.append(statement) }
        }
    }

    package func noteClosed(_ month: Month) {
        state.withLock { ($0.closed, $0.warnings) = (max($0.closed, month), $0.warnings.filter { $0.value > month }) }
    }

    package func statements(of tenants: [String], in months: ClosedRange<Month>) -> [Statement] {
        state.withLock { $0.statements }.filter { months ~= $0.month && tenants.contains($0.tenant) }
    }

    /// Makes the budgets of one tenant unreadable, or of none.
    package func damageBudgets(of tenant: String?) { state.withLock { $0.damaged = tenant } }

    package func budgets(of tenants: [String]) throws(ControlError) -> [String: [MonthlyBudget]] {
        if let damaged = state.withLock({ $0.damaged }), tenants.contains(damaged) { throw .failed("damaged") }
        return state.withLock { $0.budgets }.filter { tenants.contains($0.key) && !$0.value.isEmpty }
    }

    package func setBudgets(_ budgets: [MonthlyBudget], of tenant: String, _ note: AuditNote, at now: Timestamp)
        async throws(ControlError)
    {
        try await control.commit([], note, at: now)
        state.withLock { $0.budgets[tenant] = budgets }
    }

    package func givenWarnings(among ids: [String]) -> Set<String> {
        state.withLock { Set($0.warnings.keys) }.intersection(ids)
    }
    package func noteWarnings(_ ids: Set<String>, in month: Month) {
        state.withLock { for id in ids { $0.warnings[id] = month } }
    }
}

extension InMemoryBillingStore {
    package func offers() -> [Offer] { state.withLock { $0.offers }.values.sorted { $0.plan < $1.plan } }

    package func save(_ offer: Offer, _ note: AuditNote, at now: Timestamp) async throws(ControlError) {
        try await control.commit([], note, at: now)
        state.withLock { $0.offers[offer.plan] = offer }
    }

    package func subscription(of tenant: TenantID) -> Subscription? { state.withLock { $0.subscriptions[tenant] } }

    package func subscription(ofCustomer customer: String) -> Subscription? {
        state.withLock { $0.subscriptions }.values.first { $0.customer == customer }
    }

    package func subscriptions(after tenant: String?, limit: Int) -> [Subscription] {
        let later = state.withLock { $0.subscriptions }.values.filter { $0.tenant.text > tenant ?? "" }
        return Array(later.sorted { $0.tenant < $1.tenant }.prefix(limit))
    }

    package func save(_ subscription: Subscription) throws(ControlError) {
        try checkVersion(of: subscription)
        var next = subscription
        next.version += 1
        state.withLock { $0.subscriptions[next.tenant] = next }
    }

    package func save(
        _ subscription: Subscription, with writes: [ControlWrite], _ note: AuditNote, at now: Timestamp
    ) async throws(ControlError) {
        try checkVersion(of: subscription)
        try await control.commit(writes, note, at: now)
        try save(subscription)
    }

    private func checkVersion(of new: Subscription) throws(ControlError) {
        guard new.version == subscription(of: new.tenant)?.version ?? 0 else {
            throw .conflict("The subscription of tenant \(new.tenant)")
        }
    }
}
