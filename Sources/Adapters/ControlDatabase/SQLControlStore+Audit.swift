package import ControlPlane
package import Leaderboards
import SQLDatabases

extension SQLControlStore: AuditStore {
    /// Selects the audit entries whose target ends with a player's id.
    static let namesPlayer = """
        (action LIKE 'player.%' OR action LIKE 'score.%' OR action LIKE 'reward.%' OR action LIKE 'run.%'
        OR action LIKE 'standings.%' OR action IN ('review.keep', 'review.hide', 'review.reopen'))
        """

    package func append(_ entries: [(note: AuditNote, at: Timestamp)]) async throws(ControlError) {
        try await write { (connection) throws(SQLError) in
            for (note, time) in entries {
                let entry = AuditEntry(revision: try connection.nextRevision(), at: time, note: note)
                try connection.run(AuditEntry.insert, entry.values)
            }
        }
    }

    package func auditEntries(during period: ClosedRange<Timestamp>) async throws(ControlError) -> [AuditEntry] {
        try await select(AuditEntry.period, [period.lowerBound, period.upperBound].map { .integer($0.milliseconds) })
    }

    package func redact(player: String, in project: ProjectID, of tenant: TenantID, until time: Timestamp)
        async throws(ControlError)
    {
        let statement = """
            UPDATE audit_log SET target = substr(target, 1, length(target) - length($1)) || $2
            WHERE tenant = $3 AND \(Self.namesPlayer)
            AND substr(target, 1, length($4)) = $4 AND substr(target, length(target) - length($1) + 1) = $1
            AND at <= $5
            """
        let texts = ["/\(player)", "/\(AuditNote.erasedPlayer)", tenant.text, "\(project)/"]
        try await execute(statement, texts.map(SQLValue.text) + [.integer(time.milliseconds)])
    }
}
