import Billing
import ControlPlane
import EventHistories
import Formats
import Leaderboards

extension Account {
    /// What the tenant's projects should know now: each the highest mark reached of every budget, and of its own limits.
    ///
    /// An id has the month, the limit and the mark. So a budget that was raised warns again.
    func warnings(for customers: [MeterReader.Customer], at now: Timestamp) -> [Notice] {
        let budgets = budgets.compactMap { consumption(of: $0) }
        return customers.flatMap { _, project, quota in
            let id = project.id.text
            func notice(_ kind: Notice.Kind, _ owner: String, _ part: Consumption, _ more: JSONValue) -> Notice? {
                guard let percent = part.reached else { return nil }
                let meter = part.meter?.rawValue ?? "amount"
                let data: JSONValue = [
                    "tenant": .string(tenant), "month": .string(usage.month.description), "meter": .string(meter),
                    "percent": .integer(percent), "used": .integer(part.used), "limit": .integer(part.limit),
                ]
                return Notice(
                    kind, id: "evt_\(owner)_\(usage.month)_\(meter)_\(part.limit)_\(percent)", project: id, at: now,
                    data: data.merged(with: more))
            }
            let ofBudgets = budgets.compactMap { part in
                let currency = part.meter == nil ? statement?.currency.rawValue : nil
                return notice(.budgetReached, "budget_\(tenant)", part, ["currency": .optional(currency)])
            }
            let ofLimits = quota.consumptions(by: usage.of(project: id)).compactMap { part in
                let end = quota.letsPlay(project) ? nil : quota.graceEnd(for: part)
                let more: JSONValue = [
                    "project": .string(id), "stops": .boolean(!quota.letsPlay(project) && end == nil),
                    "grace_until": .optional(end?.description),
                ]
                return notice(.limitReached, "\(end == nil ? "limit" : "grace")_\(id)", part, more)
            }
            return ofBudgets + ofLimits
        }
    }
}
