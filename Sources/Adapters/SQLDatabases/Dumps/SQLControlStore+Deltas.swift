package import ControlPlane
private import Foundation

// Deletions aren't reported. Only old anomalies and budget warnings are ever deleted, and that is repeated after a restore.
extension SQLControlStore: ControlDeltaSource {
    package func creationTime() async throws(ControlError) -> Int64 {
        try await read { (connection) throws(SQLError) in
            try connection.onlyInteger("SELECT at FROM audit_log ORDER BY revision LIMIT 1")
        }
    }

    package func delta(since cursor: ControlCursor?, at now: Int64, scans: Bool) async throws(ControlError)
        -> ControlDelta
    {
        try await read { (connection) throws(SQLError) in
            let revision = try connection.onlyInteger("SELECT value FROM revision_counter WHERE id = 1")
            let before = cursor ?? ControlCursor(revision: revision, stamp: nil, scannedAt: now)
            var delta = ControlDelta(cursor: before)
            let stamp = try connection.stamp(of: before.revision)
            delta.hasLostCommits = revision < before.revision || (before.stamp ?? stamp) != stamp
            if delta.hasLostCommits { return delta }
            delta.cursor.stamp = stamp
            if revision != before.revision { try delta.addCommits(through: revision, connection) }
            delta.cursor.billingStamp = try connection.onlyInteger(
                """
                SELECT (SELECT COALESCE(MAX(read_at), 0) FROM billing_sources) + (SELECT COUNT(*) FROM billing_warnings)
                + ((SELECT COUNT(*) FROM billing_months) + (SELECT COUNT(*) FROM billing_statements)) * 1000000
                """)
            if scans || delta.cursor.billingStamp != before.billingStamp || abs(now - before.scannedAt) >= 60_000 {
                try delta.addScan(at: now, connection)
            }
            return delta
        }
    }
}

extension ControlDelta {
    /// Small tables that change with a commit, but have no revisions.
    private static let committedTables = [
        "revision_counter", "billing_prices", "billing_budgets", "billing_offers", "billing_subscriptions",
    ]

    fileprivate mutating func addCommits(through revision: Int64, _ connection: any SQLConnection) throws(SQLError) {
        for table in DumpTable.all {
            if table.columns.contains("revision") {
                add(try connection.lines(of: table, where: "revision > $1", [.integer(cursor.revision)]), of: table)
            } else if Self.committedTables.contains(table.name) {
                addUnseen(try connection.lines(of: table), of: table)
            }
        }
        cursor.revision = revision
        cursor.stamp = try connection.stamp(of: revision)
        cursor.auditScanCount = 3
    }

    fileprivate mutating func addScan(at now: Int64, _ connection: any SQLConnection) throws(SQLError) {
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
    fileprivate func onlyInteger(_ statement: String) throws(SQLError) -> Int64 {
        guard var row = try run(statement).first else { throw .failed("the control database is empty") }
        return try row.integer()
    }

    fileprivate func lines(of table: DumpTable, where condition: String = "1 = 1", _ values: [SQLValue] = [])
        throws(SQLError) -> [String]
    {
        let statement = "SELECT \(table.columns.joined(separator: ", ")) FROM \(table.name) WHERE \(condition)"
        let (encoder, kinds) = (JSONEncoder(), table.isInteger)
        encoder.outputFormatting = .withoutEscapingSlashes
        var lines: [String] = []
        for var row in try run(statement, values) {
            var cells: [DumpValue] = []
            for isInteger in kinds {
                cells.append(
                    isInteger
                        ? try row.optionalInteger().map(DumpValue.integer) ?? .null
                        : try row.optionalText().map(DumpValue.text) ?? .null)
            }
            // They contain only what JSON can represent.
            lines.append(String(decoding: try! encoder.encode(cells), as: UTF8.self))
        }
        return lines
    }
}
