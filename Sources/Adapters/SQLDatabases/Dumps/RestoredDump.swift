package import ControlPlane
private import Foundation
package import Leaderboards

/// A dump of the control database, adapted to the node or cluster that it is restored into.
package struct RestoredDump: Sendable {
    private typealias Row = [String: SQLValue]

    private struct Table {
        let name: String
        let columns: [String]
        var rows: [[SQLValue]] = []
    }

    private var header = DumpMark()
    private var tables: [Table] = []

    /// The tables whose rows have revisions, owners first, with the column and table of each one's owner.
    private static let records: [(table: String, owner: (column: String, table: String)?)] = [
        ("plans", nil), ("tenants", nil), ("projects", ("tenant", "tenants")), ("members", ("tenant", "tenants")),
        ("api_keys", ("project", "projects")), ("member_tokens", ("member", "members")), ("cluster_orders", nil),
        ("accounts", nil), ("account_members", ("id", "members")),
    ]

    package init(_ bytes: [UInt8]) throws(ControlError) {
        let decoder = JSONDecoder()
        var last = DumpMark()
        for (index, line) in bytes.split(separator: 0x0A).enumerated() {
            do {
                if line.first == UInt8(ascii: "["), !tables.isEmpty {
                    tables[tables.count - 1].rows.append(try decoder.decode([SQLValue].self, from: Data(line)))
                    continue
                }
                last = try decoder.decode(DumpMark.self, from: Data(line))
            } catch {
                throw .failed("the dump of the control database is damaged in line \(index + 1)")
            }
            if index == 0 { header = last }
            if let name = last.table { tables.append(Table(name: name, columns: last.columns ?? [])) }
        }
        guard last.rows == rowCount else { throw .failed("the dump of the control database is truncated") }
    }

    package func encoded() throws -> [UInt8] {
        let encoder = JSONEncoder()
        var bytes: [UInt8] = []
        func add(_ line: some Encodable) throws {
            bytes += try encoder.encode(line)
            bytes.append(0x0A)
        }
        try add(header)
        for table in tables {
            try add(DumpMark(table: table.name, columns: table.columns))
            for row in table.rows { try add(row) }
        }
        try add(DumpMark(rows: rowCount))
        return bytes
    }

    /// The restored shards keep their counters, so the old and the new source would count them twice.
    package mutating func handOverMeters(to heir: String, from isOldSource: (String) -> Bool) {
        // Without these rows, the first reading is a baseline.
        self["billing_sources"] = []
        self["billing_totals"] = []
        self["usage_counters"] = self["usage_counters"].compactMap { row in
            let source = row.text("source")
            if isOldSource(source) { return row.merging(["source": .text(heir)]) { $1 } }
            return source == heir ? nil : row
        }
    }

    /// The audit entry that marks a copy. It has no tenant, so it is never trimmed.
    package static let copyAction = "installation.copy"

    package var isCopy: Bool { self["audit_log"].contains { $0.text("action") == Self.copyAction } }

    /// Marks the database as a copy, and changes the two times by which nodes and backups identify an installation.
    ///
    /// - Parameter shift: how many milliseconds they go back
    package mutating func becomeCopy(of original: String, shift: Int64, at now: Timestamp) {
        var (tenants, audit) = (self["tenants"], self["audit_log"])
        if let index = tenants.firstIndex(where: { $0.text("id") == "default" }) {
            tenants[index]["created_at"] = .integer(tenants[index].number("created_at") - shift)
        }
        if let index = audit.indices.min(by: { audit[$0].revision < audit[$1].revision }) {
            audit[index]["at"] = .integer(audit[index].number("at") - shift)
        }
        let revision = (self["revision_counter"].first?.number("value") ?? 0) + 1
        audit.append([
            "revision": .integer(revision), "at": .integer(now.milliseconds), "actor": .text("laureld"),
            "action": .text(Self.copyAction), "target": .text(original), "tenant": .null, "request_id": .text(""),
            "detail": .text("restored as a copy"),
        ])
        self["tenants"] = tenants
        self["audit_log"] = audit
        self["revision_counter"] = [["id": .integer(1), "value": .integer(revision)]]
    }

    /// The webhook endpoints of projects that aren't deleted. A node reports unreadable settings itself.
    package var endpoints: [(project: String, endpoint: WebhookEndpoint)] {
        var found: [(project: String, endpoint: WebhookEndpoint)] = []
        for row in self["projects"] where row.number("deleted") == 0 {
            let settings = try? StoredDocument.value(ProjectSettings.self, row.text("settings"))
            for endpoint in settings?.endpoints ?? [] { found.append((row.text("id"), endpoint)) }
        }
        return found
    }

    /// Takes back the changes that the audit log has after `time`. Usage and billing stay, since they have no revisions.
    ///
    /// Returns the records whose version at that time is in neither dump.
    package mutating func rewind(to time: Timestamp, with earlier: RestoredDump?) -> [String] {
        let audit = self["audit_log"]
        guard let next = audit.filter({ $0.number("at") > time.milliseconds }).map(\.revision).min() else { return [] }
        let kept = audit.filter { $0.revision < next }
        let lastChanges = Dictionary(kept.map { ($0.text("target"), $0.revision) }) { max($0, $1) }
        let deletions = audit.filter { $0.revision >= next && $0.text("action").hasSuffix(".delete") }
        let deleted = Set(deletions.map { $0.text("target") })
        var inexact: [String] = []
        for (table, owner) in Self.records {
            let former = Dictionary((earlier?[table] ?? []).map { ($0.text("id"), $0) }) { $1 }
            let owners = Set(owner.map { self[$0.table].map { $0.text("id") } } ?? [])
            self[table] = self[table].compactMap { row in
                if let owner, !owners.contains(row.text(owner.column)) { return nil }
                if row.revision < next { return row }
                let id = row.text("id")
                if let old = former[id], old.revision < next {
                    if (lastChanges[id] ?? 0) > old.revision { inexact.append(id) }
                    return old
                }
                if max(row.number("created_at"), row.number("at")) > time.milliseconds { return nil }
                inexact.append(id)
                let wasDeleted = deleted.contains(id) || deleted.contains(row.text("tenant"))
                return Self.guess(row, at: time, revision: max(1, next - 1), undeleting: wasDeleted)
            }
        }
        self["audit_log"] = kept
        self["revision_counter"] = [["id": .integer(1), "value": .integer(next - 1)]]
        return inexact
    }

    /// A later version of a record, without a deletion or revocation after `time`.
    private static func guess(_ row: Row, at time: Timestamp, revision: Int64, undeleting: Bool) -> Row {
        var row = row
        row["revision"] = .integer(revision)
        if row.number("revoked_at") > time.milliseconds { row["revoked_at"] = .null }
        if undeleting {
            row["deleted"] = .integer(0)
            if row.text("status") == Tenant.Status.deleted.rawValue {
                row["status"] = .text(Tenant.Status.active.rawValue)
            }
        }
        return row
    }

    private var rowCount: Int { tables.reduce(0) { $0 + $1.rows.count } }

    /// Tables and columns that the dump doesn't have are ignored. A table has two sections if an upgrade added columns.
    private subscript(name: String) -> [Row] {
        get {
            tables.filter { $0.name == name }.flatMap { table in
                table.rows.map { Row(zip(table.columns, $0)) { _, value in value } }
            }
        }
        set {
            let sections = tables.indices.filter { tables[$0].name == name }
                .sorted { tables[$0].columns.count < tables[$1].columns.count }
            for index in sections { tables[index].rows = [] }
            for row in newValue {
                let widest = sections.last { tables[$0].columns.allSatisfy { row[$0] != nil } }
                guard let index = widest ?? sections.first else { return }
                let values = tables[index].columns.map { row[$0] ?? SQLValue.null }
                tables[index].rows.append(values)
            }
        }
    }
}

extension [String: SQLValue] {
    fileprivate var revision: Int64 { number("revision") }

    fileprivate func number(_ column: String) -> Int64 {
        if case .integer(let number)? = self[column] { number } else { .min }
    }

    fileprivate func text(_ column: String) -> String {
        if case .text(let text)? = self[column] { text } else { "" }
    }
}
