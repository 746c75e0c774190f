package import ControlPlane
import SQLDatabases

extension SQLControlStore {
    /// The whole content of the database at one moment, in the layout of `DumpLayout`. Held in memory.
    ///
    /// It has keys only as digests, which are worthless without the pepper. The pepper isn't in the database.
    package func dump() async throws(ControlError) -> [UInt8] {
        try await translated { () throws(SQLError) in
            try await database.read { (connection) throws(SQLError) in
                try ControlDump.bytes(of: connection, schema: Schema.steps.count)
            }
        }
    }

    /// Loads a dump into an empty database, all or nothing. Losses that were accepted for a cluster's log are left out:
    /// the restored cluster has a new log.
    package func load(dump bytes: [UInt8]) async throws(ControlError) {
        let dump: ControlDump
        do throws(SQLError) { dump = try ControlDump(bytes, schema: Schema.steps.count) } catch {
            throw error.forCallers
        }
        try await translated { () throws(SQLError) in
            try await database.write { (connection) throws(SQLError) in
                var counter = try connection.run(
                    "UPDATE revision_counter SET value = value WHERE id = 1 RETURNING value")
                let revision = counter.isEmpty ? 1 : try counter[0].integer()
                let tenants = try connection.run("SELECT id FROM tenants LIMIT 1")
                guard revision == 0, tenants.isEmpty else {
                    throw .refused(.exists("the control database isn't empty; a dump doesn't overwrite it"))
                }
                try dump.insert(into: connection)
            }
        }
    }

    /// Whether a dump can be loaded.
    package func isUntouched() async throws(ControlError) -> Bool {
        try await translated { () throws(SQLError) in
            try await database.read { (connection) throws(SQLError) in
                var counter = try connection.run("SELECT value FROM revision_counter WHERE id = 1")
                return counter.isEmpty ? false : try counter[0].integer() == 0
            }
        }
    }
}
