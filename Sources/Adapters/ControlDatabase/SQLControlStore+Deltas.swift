package import ControlPlane
import SQLDatabases

// Deletions aren't reported. Only rows that ended long ago are deleted, and that is repeated after a restore.
extension SQLControlStore: ControlDeltaSource {
    package func creationTime() async throws(ControlError) -> Int64 {
        try await read { (connection) throws(SQLError) in
            try connection.onlyInteger("SELECT at FROM audit_log ORDER BY revision LIMIT 1", or: "is empty")
        }
    }

    package func delta(since cursor: ControlCursor?, at now: Int64, scans: Bool) async throws(ControlError)
        -> ControlDelta
    {
        try await read { (connection) throws(SQLError) in
            let revision = try connection.newestRevision()
            let before = cursor ?? ControlCursor(revision: revision, stamp: nil, scannedAt: now)
            var delta = ControlDelta(cursor: before)
            let stamp = try connection.stamp(of: before.revision)
            delta.hasLostCommits = revision < before.revision || (before.stamp ?? stamp) != stamp
            if delta.hasLostCommits { return delta }
            delta.cursor.stamp = stamp
            if revision != before.revision {
                try delta.addCommits(through: revision, connection)
                delta.cursor.stamp = try connection.stamp(of: revision)
            }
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
