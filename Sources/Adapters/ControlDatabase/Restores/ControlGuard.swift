package import SQLDatabases
private import Synchronization

/// Keeps a node from using an empty or half-loaded control database, or another installation's.
///
/// An installation's ID is the creation time of its tenant `default`, which every release writes and every dump has.
package final class ControlGuard: DatabaseGuard {
    private struct State {
        var installation: Int64?
        var revision: Int64
        var isAdmitted = false
        var refusal: DatabaseRefusal?
        var hasLostChanges = false
        /// Postgres's OID of `tenants` when the database was last found complete. Loading a dump changes it.
        var loadedTable: Int64?
    }

    private let state: Mutex<State>

    /// - Parameter revision: the last one that the node read before it stopped
    package init(installation: Int64?, revision: Int64) {
        state = Mutex(State(installation: installation, revision: revision))
    }

    /// While it is nil, any database is admitted.
    package var installation: Int64? {
        get { state.withLock { $0.installation } }
        set { state.withLock { $0.installation = newValue } }
    }

    package var isAdmitted: Bool {
        get { state.withLock { $0.isAdmitted } }
        set { state.withLock { $0.isAdmitted = newValue } }
    }

    package var refusal: DatabaseRefusal? { state.withLock { $0.refusal } }

    /// Returns true once if the database went back while the node was stopped.
    package func takeLoss() -> Bool { state.withLock { exchange(&$0.hasLostChanges, with: false) } }

    package func recognizes(_ connection: any SQLConnection) throws(SQLError) -> Bool {
        guard let installation else { return true }
        guard connection.isPostgres else { return try connection.installation() == installation }
        guard var row = try connection.run("SELECT created_at, tableoid FROM tenants WHERE id = 'default'").first,
            try row.integer() == installation
        else { return false }
        let table = try row.integer()
        if state.withLock({ $0.loadedTable }) != table {
            try connection.requireLoadedControl()
            state.withLock { $0.loadedTable = table }
        }
        return true
    }

    package func admit(_ database: any SQLDatabase) async throws(SQLError) {
        if let installation {
            let found = try await database.read { (connection) throws(SQLError) -> (id: Int64, revision: Int64)? in
                guard try connection.hasTable(named: "tenants"), let id = try connection.installation() else {
                    return nil
                }
                if id == installation { try connection.requireLoadedControl() }
                return (id, try connection.newestRevision())
            }
            guard let found, found.id == installation else {
                let refusal: DatabaseRefusal = found.map { .foreign(installation: $0.id) } ?? .empty
                state.withLock { $0.refusal = refusal }
                throw .unavailable("the control database \(refusal)")
            }
            state.withLock { state in
                if found.revision < state.revision { state.hasLostChanges = true }
                (state.refusal, state.revision) = (nil, 0)
            }
        }
        let examined = database.requiring { [installation] (connection) throws(SQLError) -> Bool in
            guard let installation else { return true }
            return try connection.installation() == installation
        }
        try await SQLControlStore.migrate(examined)
    }
}

extension SQLConnection {
    func installation() throws(SQLError) -> Int64? {
        var row = try run("SELECT created_at FROM tenants WHERE id = 'default'").first
        return try row?.integer()
    }
}
