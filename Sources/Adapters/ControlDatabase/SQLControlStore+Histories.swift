package import ControlPlane
internal import Leaderboards
import SQLDatabases

extension SQLControlStore {
    package func audit(of tenant: TenantID?, before: Int64?, limit: Int) async throws(ControlError) -> [AuditEntry] {
        let end: [SQLValue] = [.integer(before ?? .max), .count(limit)]
        guard let tenant else { return try await select(AuditEntry.page, end) }
        return try await select(AuditEntry.pageOfTenant, [.text(tenant.text)] + end)
    }

    package func changes(after revision: Int64, limit: Int) async throws(ControlError) -> ControlChanges {
        try await read { (connection) throws(SQLError) in
            let newest = try connection.newestRevision()
            var changes = ControlChanges(records: [], revision: revision, hasMore: false)
            guard revision <= newest else { return changes }
            changes.previousStamp = try connection.stamp(of: revision)
            changes.stamp = changes.previousStamp
            guard revision < newest else { return changes }
            let last = try connection.lastRevision(after: revision, limit: limit) ?? newest
            changes.records = try connection.records(after: revision, to: last)
            (changes.revision, changes.hasMore) = (last, last < newest)
            changes.stamp = try connection.stamp(of: last)
            return changes
        }
    }
}

extension SQLConnection {
    /// For a revision that the database has reached.
    func stamp(of revision: Int64) throws(SQLError) -> CommitStamp {
        let statement = "SELECT at, action, request_id FROM audit_log WHERE revision = $1"
        guard var row = try run(statement, .integer(revision)).first else { return .start }
        return try CommitStamp(at: row.time(), action: row.text(), requestID: row.text())
    }

    func newestRevision() throws(SQLError) -> Int64 {
        try onlyInteger("SELECT value FROM revision_counter WHERE id = 1")
    }

    /// The revision of change number `limit`. Nil if there are no more changes than that.
    fileprivate func lastRevision(after revision: Int64, limit: Int) throws(SQLError) -> Int64? {
        let limit = min(max(1, limit), 1_000_000)
        var rows = try run(changedRevisions, .integer(revision), .count(limit + 1))
        return rows.count > limit ? try rows[limit - 1].integer() : nil
    }

    func records(after revision: Int64, to last: Int64) throws(SQLError) -> [ControlRecord] {
        func changed<Record: StoredRecord>(_ type: Record.Type) throws(SQLError) -> [Record] {
            try run(Record.table.changes, .integer(revision), .integer(last)).map(Record.init(row:))
        }
        let records =
            try changed(Plan.self).map(ControlRecord.plan) + changed(Tenant.self).map(ControlRecord.tenant)
            + changed(Project.self).map(ControlRecord.project) + changed(Member.self).map(ControlRecord.member)
            + changed(KeyRecord.self).map(ControlRecord.key) + changed(TokenRecord.self).map(ControlRecord.token)
            + changed(ClusterOrder.self).map(ControlRecord.order)
        // Within one revision the order stays: by kind, then by id.
        return records.sorted { $0.version < $1.version }
    }
}

/// Parameters: the last revision that is known, limit.
private let changedRevisions: String = {
    let tables = [
        Plan.table, Tenant.table, Project.table, Member.table, KeyRecord.table, TokenRecord.table, ClusterOrder.table,
    ]
    let each = tables.map { table in
        "SELECT revision FROM (SELECT revision FROM \(table.name) WHERE revision > $1 ORDER BY revision LIMIT $2)"
            + " AS changed_\(table.name)"
    }
    return "SELECT revision FROM (\(each.joined(separator: " UNION ALL "))) AS changed ORDER BY revision LIMIT $2"
}()
