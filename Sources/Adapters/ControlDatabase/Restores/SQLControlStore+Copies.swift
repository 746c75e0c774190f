package import ControlPlane
import SQLDatabases

extension SQLControlStore {
    /// Whether the database was restored with `--as-copy`, or from the backup of such a copy.
    package func belongsToCopy() async throws(ControlError) -> Bool {
        let statement = "SELECT revision FROM audit_log WHERE tenant IS NULL AND action = $1"
        return try await read { (connection) throws(SQLError) in
            guard try connection.hasTable(named: "audit_log") else { return false }
            return try !connection.run(statement, .text(RestoredDump.copyAction)).isEmpty
        }
    }
}
