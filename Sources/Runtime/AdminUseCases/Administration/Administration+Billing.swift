package import Billing
package import ControlPlane
package import Formats
import Leaderboards
package import UseCases

// What a tenant may see.
extension Administration {
    package var thisMonth: Month { Month(day: today) }

    package func account(of id: TenantID, in month: Month, _ call: AdminCall) async throws -> Account {
        try await reading {
            let tenant = try await existingTenant(id, call)
            try call.administrator.check(.look, in: id)
            return try await billing.accounts(of: [tenant], in: month)[0]
        }
    }

    /// The latest first.
    package func statements(of id: TenantID, _ call: AdminCall) async throws -> [Statement] {
        let month = thisMonth
        var found: [Statement] = []
        // These may be open.
        for month in [month, month.previous] {
            if let statement = try await account(of: id, in: month, call).statement { found.append(statement) }
        }
        let earlier = Month(day: 0)...month.previous.previous
        return try await found
            + reading { try await billing.statements(of: [id.text], in: earlier) }.sorted { $0.month > $1.month }
    }

    /// A statement as it stands, and as its days and prices give it now.
    package func recomputed(_ month: Month, of id: TenantID, _ call: AdminCall) async throws -> (
        stored: Statement, again: Statement?
    ) {
        let account = try await account(of: id, in: month, call)
        let stored = try account.existingStatement()
        let list = try await reading { try await billing.prices(of: [stored.version.plan]) }
        return (stored, Statement(tenant: stored.tenant, name: stored.name, account.usage, list))
    }

    package func meterDays(of id: ProjectID, in days: ClosedRange<Int>, _ call: AdminCall) async throws -> [MeterDay] {
        let tenant = try await project(id, call).tenant
        return try await reading { try await billing.meterDays(of: [tenant.text], in: days) }.filter {
            $0.project == id.text
        }
    }

    package func keyDays(of id: ProjectID, in days: ClosedRange<Int>, _ call: AdminCall) async throws -> [(
        day: KeyDay, name: String?
    )] {
        _ = try await project(id, call)
        return try await reading {
            let names = Dictionary(uniqueKeysWithValues: try await allKeys(of: id).map { ($0.id.text, $0.name) })
            return try await billing.keyDays(of: id.text, in: days).map { ($0, names[$0.key]) }
        }
    }

    package func setBudgets(_ budgets: [MonthlyBudget], of id: TenantID, _ call: AdminCall) async throws {
        _ = try await reading { try await existingTenant(id, call) }
        try call.administrator.check(.manage, in: id)
        let note = note(
            call, "tenant.budgets", id.text, tenant: id, detail: JSONValue.array(budgets.map(\.json)).description)
        try await changing { try await billing.setBudgets(budgets, of: id.text, note, at: clock()) }
    }

    /// Throws if a project plays on beyond a limit.
    func requireNoExcess(in project: Project, _ quota: Quota) async throws {
        guard quota.letsPlay(project) else { return }
        for part in quota.consumptions(by: try await billing.usage(of: project, in: thisMonth))
        where part.used >= part.limit {
            throw AdminProblem(
                .planLimit,
                "The plan allows \(part.limit) \(part.meter?.rawValue ?? ""), and the project has \(part.used). "
                    + "Scores are still taken and keys can be rotated, but a new key needs a larger plan.")
        }
    }
}

// What only the operator may.
extension Administration {
    /// The oldest first.
    package func prices(of id: PlanID, _ call: AdminCall) async throws -> [PriceVersion] {
        _ = try await plan(id, call)
        return try await reading { try await billing.prices(of: [id.text]).versions(of: id.text) }
    }

    /// Adds a version, unless it would change nothing.
    ///
    /// - Parameter from: nil for as soon as possible
    package func setPrices(_ prices: Prices, from: Month?, of id: PlanID, _ call: AdminCall) async throws
        -> PriceVersion
    {
        let versions = try await self.prices(of: id, call)
        let earliest = PriceList(versions).earliestChange(of: id.text, in: thisMonth)
        let from = from ?? earliest
        if let last = versions.last, last.prices == prices, last.from <= from { return last }
        guard from >= earliest else {
            let message = "Prices don't change in a month that has begun. The earliest is \(earliest)."
            throw AdminProblem(field: "from", code: .range, message)
        }
        let version = PriceVersion(plan: id.text, number: versions.count + 1, from: from, prices)
        let note = note(call, "plan.prices", id.text, detail: "version \(version.number) from \(from)")
        try await changing { try await billing.add(version, note, at: clock()) }
        return version
    }

    /// Something of each tenant's month, in the order of their ids.
    package func fromAllAccounts<Item>(in month: Month, _ call: AdminCall, _ item: (Account) -> Item?) async throws
        -> [Item]
    {
        try call.administrator.check(.operate, in: nil)
        var items: [Item] = []
        try await reading {
            try await store.forAllTenants { items += try await billing.accounts(of: $0, in: month).compactMap(item) }
        }
        return items
    }
}

extension Account {
    package func existingStatement() throws -> Statement {
        if let statement { return statement }
        let reason = usage.plan.map { "plan \($0) has no prices for it" } ?? "no meters of its projects were read in it"
        throw AdminProblem(.unknownStatement, "Tenant \(tenant) has no statement for \(usage.month): \(reason).")
    }
}

extension MonthlyBudget {
    package var json: JSONValue {
        let marks = JSONValue.array(percents.map { .integer($0) })
        switch limit {
        case .money(let amount): return ["amount": .string(amount.rawValue), "warn_at": marks]
        case .usage(let meter, let quantity):
            return ["meter": .string(meter.rawValue), "quantity": .integer(quantity), "warn_at": marks]
        }
    }
}
