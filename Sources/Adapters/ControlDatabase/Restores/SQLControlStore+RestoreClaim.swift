package import ControlPlane
package import Leaderboards
import SQLDatabases

/// Which node of a new cluster restores its backup. A claim doesn't expire: only its holder can resume the restore.
package enum RestoreClaim: Hashable, Sendable {
    /// The database is empty, and no node has claimed it.
    case open
    case held(by: String)
    case finished(shardCount: Int, at: Timestamp)
    /// The database was filled in another way.
    case inUse
}

extension SQLControlStore {
    /// Created on demand. It describes this database, so dumps leave it out.
    private static let claimMigrator = Migrator(
        [
            Migrator.Step(
                "restore claims",
                ["CREATE TABLE restore_claims (holder TEXT NOT NULL PRIMARY KEY, shards BIGINT, finished_at BIGINT)"])
        ], notedIn: "restore_schema_version")

    /// Returns the claim, after giving an open one to `candidate`.
    package func claimRestore(for candidate: String?) async throws(ControlError) -> RestoreClaim {
        try await translated { () throws(SQLError) in try await Self.claimMigrator.migrate(database) }
        return try await write { (connection) throws(SQLError) -> RestoreClaim in
            // Locks the row, so that candidates take turns.
            let revision = try connection.lockRevision()
            if var row = try connection.run("SELECT holder, shards, finished_at FROM restore_claims").first {
                let holder = try row.text()
                guard let shards = try row.optionalInteger() else { return .held(by: holder) }
                return .finished(shardCount: Int(shards), at: try row.time())
            }
            guard revision == 0 else { return .inUse }
            guard let candidate else { return .open }
            try connection.run("INSERT INTO restore_claims (holder) VALUES ($1)", .text(candidate))
            return .held(by: candidate)
        }
    }

    package func finishRestore(by holder: String, shardCount: Int, at now: Timestamp) async throws(ControlError) {
        try await execute(
            "UPDATE restore_claims SET shards = $1, finished_at = $2 WHERE holder = $3",
            [.number(shardCount), .integer(now.milliseconds), .text(holder)])
    }

    /// Lets another node try, unless the dump has been loaded.
    package func abandonRestore(by holder: String) async throws(ControlError) {
        try await execute(
            "DELETE FROM restore_claims WHERE holder = $1 AND 0 IN (SELECT value FROM revision_counter)",
            [.text(holder)])
    }
}
