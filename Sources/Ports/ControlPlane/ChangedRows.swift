/// New and changed rows of a table of the control database, which bring a dump up to date.
package struct ChangedRows: Sendable, Codable {
    package var table: String
    package var columns: [String]
    /// The columns that identify a row.
    package var key: [String]
    /// Lines of a dump.
    package var rows: [String]

    package init(table: String, columns: [String], key: [String], rows: [String]) {
        self.table = table
        self.columns = columns
        self.key = key
        self.rows = rows
    }
}

/// How far the changes of the control database have been read.
package struct ControlCursor: Sendable, Codable {
    package var revision: Int64
    /// Nil in a cursor that an older version wrote.
    package var stamp: CommitStamp?
    /// When the tables without revisions were last scanned, in milliseconds since 1970.
    package var scannedAt: Int64
    /// Hashes of the scanned rows, by table. Without them, the next scan returns all its rows.
    package var scanned: [String: Set<Int>] = [:]
    /// How many more scans look for redacted audit entries, which keep their revision.
    package var auditScanCount = 1
    /// Changes when meters are read, a month is closed or a budget warning is sent.
    package var billingStamp: Int64?

    package init(revision: Int64, stamp: CommitStamp?, scannedAt: Int64) {
        self.revision = revision
        self.stamp = stamp
        self.scannedAt = scannedAt
    }

    private enum CodingKeys: String, CodingKey {
        case revision, stamp, scannedAt
    }
}

package struct ControlDelta: Sendable {
    package var tables: [ChangedRows] = []
    package var cursor: ControlCursor
    /// Set if the database doesn't have the cursor's commit. No rows can bring an earlier dump up to date then.
    package var hasLostCommits = false

    package init(cursor: ControlCursor) { self.cursor = cursor }
}

/// A control database as the source of a continuous backup.
package protocol ControlDeltaSource: Sendable {
    /// When the database was first written. A restore preserves it, so it identifies an installation.
    func creationTime() async throws(ControlError) -> Int64

    /// The rows that have changed, from one snapshot. Usage and billing are scanned once a minute, after billing, or if `scans` is set.
    ///
    /// - Parameter cursor: nil to begin at the current revision
    func delta(since cursor: ControlCursor?, at now: Int64, scans: Bool) async throws(ControlError) -> ControlDelta
}
