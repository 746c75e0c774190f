package import ControlPlane
private import Glibc
import SQLDatabases

/// A node's copy of plans, tenants, projects, keys and orders, from which it starts while Postgres is down.
///
/// It is a SQLite file with the control database's schema, so the same migrations upgrade it. Calls must not overlap.
/// Invariant: the file has the records of one revision, or no origin.
package actor ControlCopy {
    private let path: String
    private let origin: String
    private var database: SQLiteDatabase?
    /// False while the next write must replace all records.
    private var isReplaced = false
    private var isDiscarded = false

    private static let tables = [KeyRecord.table, Project.table, Tenant.table, Plan.table, ClusterOrder.table]

    /// - Parameter origin: identifies the database. The copy of another one is ignored.
    package init(path: String, origin: String) { (self.path, self.origin) = (path, origin) }

    /// Nil if the file has no copy of this origin.
    ///
    /// - Parameter ofAnyOrigin: for comparing it with the database, whose URL may have changed in a failover
    package func records(ofAnyOrigin: Bool = false) async throws(ControlError) -> [ControlRecord]? {
        do throws(SQLError) {
            return try await open().read { [origin] (connection) throws(SQLError) -> [ControlRecord]? in
                let own = try connection.run("SELECT id FROM copy_origin WHERE id = $1", .text(origin))
                if own.isEmpty, !ofAnyOrigin { return nil }
                return try connection.records(after: -1, to: .max)
            }
        } catch {
            throw error.forCallers
        }
    }

    package func installation() async throws(ControlError) -> Int64? {
        do throws(SQLError) {
            return try await open().read { (connection) throws(SQLError) in try connection.installation() }
        } catch {
            throw error.forCallers
        }
    }

    /// Replaces all records. Each process must do so before it adds changes.
    package func replace(with records: [ControlRecord]) async throws(ControlError) {
        isReplaced = false
        try await add(records)
    }

    /// A copy that can't be written would bring revoked keys back, so it is removed until the node restarts.
    package func add(_ changes: [ControlRecord]) async throws(ControlError) {
        let records = changes.filter { $0.identity.kind != .member && $0.identity.kind != .token }
        if isDiscarded || records.isEmpty { return }
        do throws(SQLError) {
            try await write(records)
        } catch {
            await remove()
            // The file of an earlier process may be damaged, or from a newer version.
            if !isReplaced, (try? await write(records)) != nil { return }
            isDiscarded = true
            throw error.forCallers
        }
    }

    package func close() async { await database.take()?.close() }

    private func write(_ records: [ControlRecord]) async throws(SQLError) {
        try await open().write { [isReplaced, origin] (connection) throws(SQLError) in
            if !isReplaced {
                for name in Self.tables.map(\.name) + ["copy_origin"] { try connection.run("DELETE FROM \(name)") }
                try connection.run("INSERT INTO copy_origin (id) VALUES ($1)", .text(origin))
            }
            for record in records {
                let stored = record.stored
                let (table, values) = (type(of: stored).table, stored.values)
                try connection.run("DELETE FROM \(table.name) WHERE id = $1", values[0])
                try connection.run(table.insert, values + [.integer(stored.version)])
            }
        }
        isReplaced = true
    }

    private func open() async throws(SQLError) -> SQLiteDatabase {
        if let database { return database }
        let opened = try await SQLiteDatabase.open(path: path, for: .copy)
        database = opened
        try await SQLControlStore.migrate(opened)
        try await opened.write { (connection) throws(SQLError) in
            try connection.define("CREATE TABLE IF NOT EXISTS copy_origin (id TEXT NOT NULL)")
        }
        return opened
    }

    private func remove() async {
        await close()
        for suffix in ["", "-wal", "-shm"] { _ = unsafe unlink(path + suffix) }
    }
}
