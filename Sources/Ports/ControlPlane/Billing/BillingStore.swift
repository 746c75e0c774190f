package import Billing
package import Leaderboards

/// Meters, prices, statements and budgets. They are in the control database, and so in its backups.
///
/// Each call is one transaction. `BillingConformance` has what every version must do.
package protocol BillingStore: SubscriptionStore {
    /// Stores `MeterRound.changes`, unless the round's month is closed. Returns the tenants whose day has changed.
    func enter(_ round: MeterRound) async throws(ControlError) -> Set<String>
    /// In any order.
    func meterDays(of tenants: [String], in days: ClosedRange<Int>) async throws(ControlError) -> [MeterDay]
    /// By day, then by key.
    func keyDays(of project: String, in days: ClosedRange<Int>) async throws(ControlError) -> [KeyDay]

    func prices(of plans: Set<String>) async throws(ControlError) -> PriceList
    /// With a line in the audit log. Throws `.conflict` if the plan has a version with this number.
    func add(_ version: PriceVersion, _ note: AuditNote, at now: Timestamp) async throws(ControlError)

    /// The earliest month that has days and isn't closed.
    func firstOpenMonth() async throws(ControlError) -> Month?
    /// Stores closed statements. One that is there already stays as it is.
    func add(_ statements: [Statement]) async throws(ControlError)
    /// Notes that a month and those before it have all their statements.
    func noteClosed(_ month: Month) async throws(ControlError)
    /// The closed ones, in any order.
    func statements(of tenants: [String], in months: ClosedRange<Month>) async throws(ControlError) -> [Statement]

    /// Of those that have any.
    func budgets(of tenants: [String]) async throws(ControlError) -> [String: [MonthlyBudget]]
    /// With a line in the audit log.
    func setBudgets(_ budgets: [MonthlyBudget], of tenant: String, _ note: AuditNote, at now: Timestamp)
        async throws(ControlError)

    /// Those of some warnings that were given. They are forgotten when their month is closed.
    func givenWarnings(among ids: [String]) async throws(ControlError) -> Set<String>
    func noteWarnings(_ ids: Set<String>, in month: Month) async throws(ControlError)
}

extension BillingStore {
    /// In the order of the tenants. A statement that isn't closed is computed.
    package func accounts(of tenants: [Tenant], in month: Month) async throws(ControlError) -> [Account] {
        let ids = tenants.map(\.id.text)
        let days = Dictionary(grouping: try await meterDays(of: ids, in: month.days), by: \.tenant)
        let list = try await prices(of: Set(days.values.joined().map(\.plan)))
        let closed = Dictionary(grouping: try await statements(of: ids, in: month...month), by: \.tenant)
        let budgets = try await budgets(of: ids)
        return zip(ids, tenants).map { id, tenant in
            let usage = MonthUsage(month, days[id] ?? [])
            let statement = closed[id]?.first ?? Statement(tenant: id, name: tenant.name, usage, list)
            return Account(tenant: id, usage, statement, budgets[id] ?? [])
        }
    }

    package func usage(of project: Project, in month: Month) async throws(ControlError) -> MonthUsage {
        MonthUsage(month, try await meterDays(of: [project.tenant.text], in: month.days)).of(project: project.id.text)
    }
}

extension ControlStore {
    /// Goes through all tenants, deleted ones too, some hundred at a time.
    package func forAllTenants(_ body: ([Tenant]) async throws -> Void) async throws {
        var last: TenantID?
        while case let page = try await tenants(after: last, limit: 512), !page.isEmpty {
            try Task.checkCancellation()
            try await body(page)
            last = page.last?.id
        }
    }
}

extension Quota {
    /// Until when a project that exceeds this hard limit keeps working.
    package func graceEnd(for part: Consumption) -> Timestamp? {
        part.meter != .requests && part.used > part.limit ? graceEnd : nil
    }

    /// How far a project is with the limits that playing uses up. It is warned at 80 %, and when devices stop.
    package func consumptions(by usage: MonthUsage) -> [Consumption] {
        let used = usage.current
        return [(Meter.requests, requestsPerMonth), (.entries, entries), (.storedBytes, storedBytes)].compactMap {
            meter, limit in
            let percents = isSoft == true ? [80, 100] : [80, meter == .requests ? 95 : 90, 100]
            return limit.map { Consumption(meter, used: used[meter], of: $0, percents: percents) }
        }
    }
}
