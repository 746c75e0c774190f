package import ControlPlane
private import Foundation

extension ControlDelta {
    /// Small tables that change with a commit, but have no revisions.
    private static let committedTables = [
        "revision_counter", "billing_prices", "billing_budgets", "billing_offers", "billing_subscriptions",
    ]

    package mutating func addCommits(through revision: Int64, _ connection: any SQLConnection) throws(SQLError) {
        for table in DumpTable.all {
            if table.columns.contains("revision") {
                add(try connection.lines(of: table, where: "revision > $1", [.integer(cursor.revision)]), of: table)
            } else if Self.committedTables.contains(table.name) {
                addUnseen(try connection.lines(of: table), of: table)
            }
        }
        cursor.revision = revision
        cursor.auditScanCount = 3
    }

    package mutating func addScan(at now: Int64, _ connection: any SQLConnection) throws(SQLError) {
        let firstDay = SQLValue.integer(min(now, cursor.scannedAt) / 86_400_000 - 2)
        // The detectors' baselines are rewritten all the time, and those of the last dump are good enough.
        for table in DumpTable.all where table.name != "anomaly_states" {
            if table.name == "audit_log", cursor.auditScanCount > 0 {
                let isRedacted = "target LIKE $1 OR (detail = '' AND (action LIKE 'member.%' OR action LIKE 'token.%'))"
                let erased = SQLValue.text("%/" + AuditNote.erasedPlayer)
                addUnseen(try connection.lines(of: table, where: isRedacted, [erased]), of: table)
                cursor.auditScanCount -= 1
            } else if table.columns.contains("day") {
                addUnseen(try connection.lines(of: table, where: "day >= $1", [firstDay]), of: table)
            } else if table.columns.contains("month") {
                let isRecent = "month >= (SELECT MAX(month) FROM \(table.name)) - 1"
                addUnseen(try connection.lines(of: table, where: isRecent), of: table)
            } else if !table.columns.contains("revision") {
                addUnseen(try connection.lines(of: table), of: table)
            }
        }
        cursor.scannedAt = now
    }

    private mutating func addUnseen(_ lines: [String], of table: DumpTable) {
        let seen = cursor.scanned.updateValue(Set(lines.map(\.hashValue)), forKey: table.name) ?? []
        add(lines.filter { !seen.contains($0.hashValue) }, of: table)
    }

    private mutating func add(_ lines: [String], of table: DumpTable) {
        if lines.isEmpty { return }
        tables.append(ChangedRows(table: table.name, columns: table.columns, key: table.keyColumns, rows: lines))
    }
}

extension SQLConnection {
    fileprivate func lines(of table: DumpTable, where condition: String = "1 = 1", _ values: [SQLValue] = [])
        throws(SQLError) -> [String]
    {
        let statement = "SELECT \(table.columns.joined(separator: ", ")) FROM \(table.name) WHERE \(condition)"
        return try run(statement, values).decode(table.values(of:)).map { StoredDocument.text($0) }
    }
}
