package import Billing
package import ControlPlane
package import Leaderboards
import SQLDatabases

extension SQLControlStore: BillingStore {
    package func prices(of plans: Set<String>) async throws(ControlError) -> PriceList {
        let statement = "SELECT document FROM billing_prices WHERE plan"
        return PriceList(try await select(statement, in: Array(plans)) { row throws(SQLError) in try row.document() })
    }

    package func add(_ version: PriceVersion, _ note: AuditNote, at now: Timestamp) async throws(ControlError) {
        try await commit(note, at: now) { (connection, _) throws(SQLError) in
            let added = try connection.run(
                "INSERT INTO billing_prices (plan, version, document) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING RETURNING plan",
                .text(version.plan), .number(version.number), .text(StoredDocument.text(version)))
            if added.isEmpty { throw .refused(.conflict("plan \(version.plan)")) }
        }
    }

    // MARK: Statements

    package func firstOpenMonth() async throws(ControlError) -> Month? {
        try await read { (connection) throws(SQLError) in
            let closed = try connection.lastClosedMonth()?.days.upperBound ?? 0
            var rows = try connection.run("SELECT MIN(day) FROM billing_days WHERE day > $1", .number(closed))
            return try rows[0].optionalInteger().map { Month(day: Int($0)) }
        }
    }

    package func add(_ statements: [Statement]) async throws(ControlError) {
        let rows: [[SQLValue]] = statements.map {
            [.text($0.tenant), .number($0.month.rawValue), .text(StoredDocument.text($0))]
        }
        try await addMissing(rows, to: "billing_statements (tenant, month, document)")
    }

    package func noteClosed(_ month: Month) async throws(ControlError) {
        try await write { (connection) throws(SQLError) in
            try connection.run(
                "INSERT INTO billing_months (month) VALUES ($1) ON CONFLICT DO NOTHING", .number(month.rawValue))
            try connection.run("DELETE FROM billing_warnings WHERE month <= $1", .number(month.rawValue))
        }
    }

    package func statements(of tenants: [String], in months: ClosedRange<Month>) async throws(ControlError)
        -> [Statement]
    {
        let bounds: [SQLValue] = [.number(months.lowerBound.rawValue), .number(months.upperBound.rawValue)]
        let statement = "SELECT document FROM billing_statements WHERE month >= $1 AND month <= $2 AND tenant"
        return try await select(statement, bounds, in: tenants) { row throws(SQLError) in try row.document() }
    }

    // MARK: Budgets

    private static let budgets = MergedTable("billing_budgets", key: ["tenant"], ["document": .replaced])

    package func budgets(of tenants: [String]) async throws(ControlError) -> [String: [MonthlyBudget]] {
        let statement = "SELECT tenant, document FROM billing_budgets WHERE document <> '[]' AND tenant"
        let rows = try await select(statement, in: tenants) { row throws(SQLError) in
            try (row.text(), row.document() as [MonthlyBudget])
        }
        return Dictionary(rows) { $1 }
    }

    package func setBudgets(
        _ budgets: [MonthlyBudget], of tenant: String, _ note: AuditNote, at now: Timestamp
    ) async throws(ControlError) {
        try await commit(note, at: now) { (connection, _) throws(SQLError) in
            try Self.budgets.merge([[.text(tenant), .text(StoredDocument.text(budgets))]], connection)
        }
    }

    package func givenWarnings(among ids: [String]) async throws(ControlError) -> Set<String> {
        let statement = "SELECT id FROM billing_warnings WHERE id"
        return Set(try await select(statement, in: ids) { row throws(SQLError) in try row.text() })
    }

    package func noteWarnings(_ ids: Set<String>, in month: Month) async throws(ControlError) {
        try await addMissing(
            ids.sorted().map { [.text($0), .number(month.rawValue)] }, to: "billing_warnings (id, month)")
    }

    private func addMissing(_ rows: [[SQLValue]], to table: String) async throws(ControlError) {
        if rows.isEmpty { return }
        _ = try await write { (connection) throws(SQLError) in
            try connection.run(each: rows) { "INSERT INTO \(table) VALUES \($0) ON CONFLICT DO NOTHING" }
        }
    }
}

extension SQLConnection {
    func lastClosedMonth() throws(SQLError) -> Month? {
        var rows = try run("SELECT MAX(month) FROM billing_months")
        return try rows[0].optionalInteger().map { Month(rawValue: Int($0)) }
    }
}
