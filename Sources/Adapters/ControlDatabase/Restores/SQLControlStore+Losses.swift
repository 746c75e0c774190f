package import ControlPlane
package import Leaderboards
import SQLDatabases

/// A loss of data that a node has noticed. The raw values are stored.
package enum DatabaseLoss: String, CaseIterable, Sendable {
    case olderControl = "older_control"
    case olderHistory = "older_history"
    case emptyHistory = "empty_history"
}

// The table is created on demand. It describes this database, so dumps leave it out.
extension SQLControlStore {
    /// The losses that the operator hasn't accepted, and when each was first noticed.
    package func losses() async throws(ControlError) -> [DatabaseLoss: Timestamp] {
        try await read { (connection) throws(SQLError) -> [DatabaseLoss: Timestamp] in
            guard try connection.hasTable(named: "database_losses") else { return [:] }
            var losses: [DatabaseLoss: Timestamp] = [:]
            for var row in try connection.run("SELECT kind, at FROM database_losses") {
                if let loss = DatabaseLoss(rawValue: try row.text()) { losses[loss] = try row.time() }
            }
            return losses
        }
    }

    package func record(_ loss: DatabaseLoss, at time: Timestamp) async throws(ControlError) {
        try await write { (connection) throws(SQLError) in
            // Nodes take turns to create the table.
            _ = try connection.lockRevision()
            try connection.define(
                "CREATE TABLE IF NOT EXISTS database_losses (kind TEXT NOT NULL PRIMARY KEY, at BIGINT NOT NULL)")
            try connection.run(
                "INSERT INTO database_losses (kind, at) VALUES ($1, $2) ON CONFLICT DO NOTHING", .text(loss.rawValue),
                .integer(time.milliseconds))
        }
    }

    package func accept(_ losses: [DatabaseLoss], _ note: AuditNote, at now: Timestamp) async throws(ControlError) {
        try await commit(note, at: now) { (connection, _) throws(SQLError) in
            guard try connection.hasTable(named: "database_losses") else { return }
            for loss in losses {
                try connection.run("DELETE FROM database_losses WHERE kind = $1", .text(loss.rawValue))
            }
        }
    }
}
