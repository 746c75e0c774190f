/// Decides whether a node may use the database that answers at its URL.
package protocol DatabaseGuard: Sendable {
    /// False until `admit` has succeeded, and after `recognizes` has failed.
    var isAdmitted: Bool { get nonmutating set }
    /// From the `admit` that ended last. Calls may overlap, so it can concern a database that no longer answers.
    var refusal: DatabaseRefusal? { get }

    /// Examines the database, and migrates it. Throws, without writing anything, if it is the wrong one.
    func admit(_ database: any SQLDatabase) async throws(SQLError)

    /// Whether this is still the admitted database.
    func recognizes(_ connection: any SQLConnection) throws(SQLError) -> Bool
}

/// Checks a database's identity at the start of every transaction.
///
/// A check per connection wouldn't do: a pooler can switch servers, and a schema can be dropped, while one stays open.
package struct GuardedDatabase: SQLDatabase {
    package typealias Body<Value> = @Sendable (any SQLConnection) throws(SQLError) -> Value

    fileprivate static let replaced = SQLError.unavailable("the database was replaced")

    private let database: any SQLDatabase
    private let identity: any DatabaseGuard

    package init(_ database: any SQLDatabase, by identity: any DatabaseGuard) {
        (self.database, self.identity) = (database, identity)
    }

    package func read<Value: Sendable>(_ body: @escaping Body<Value>) async throws(SQLError) -> Value {
        try await admitted { () async throws(SQLError) -> Value in try await database.read(checked(body)) }
    }

    package func write<Value: Sendable>(_ body: @escaping Body<Value>) async throws(SQLError) -> Value {
        try await admitted { () async throws(SQLError) -> Value in try await database.write(checked(body)) }
    }

    package func migrate<Value: Sendable>(_ body: @escaping Body<Value>) async throws(SQLError) -> Value {
        try await admitted { () async throws(SQLError) -> Value in try await database.migrate(checked(body)) }
    }

    var isPostgres: Bool { database is PostgresDatabase }

    package func close() async { await database.close() }

    package func admit() async throws(SQLError) {
        identity.isAdmitted = false
        try await identity.admit(database)
        identity.isAdmitted = true
    }

    private func admitted<Value>(_ transaction: () async throws(SQLError) -> Value) async throws(SQLError) -> Value {
        if identity.isAdmitted, identity.refusal == nil {
            do throws(SQLError) { return try await transaction() } catch { if error != Self.replaced { throw error } }
        }
        try await admit()
        return try await transaction()
    }

    private func checked<Value>(_ body: @escaping Body<Value>) -> Body<Value> {
        { [identity] (connection) throws(SQLError) -> Value in
            var isKnown = false
            do throws(SQLError) { isKnown = try identity.recognizes(connection) } catch {
                // Probably a missing table. `admit` reports any other cause.
                guard case .failed = error else { throw error }
            }
            guard isKnown else { throw Self.replaced }
            return try body(connection)
        }
    }
}

extension SQLDatabase {
    /// Runs each transaction only where `check` holds. A migration needs this, since it may reach another database than
    /// the read that admitted it.
    package func requiring(_ check: @escaping GuardedDatabase.Body<Bool>) -> GuardedDatabase {
        GuardedDatabase(self, by: Requirement(check: check))
    }
}

private struct Requirement: DatabaseGuard {
    let check: GuardedDatabase.Body<Bool>

    var isAdmitted: Bool {
        get { true }
        nonmutating set {}
    }
    var refusal: DatabaseRefusal? { nil }

    func admit(_ database: any SQLDatabase) async throws(SQLError) { throw GuardedDatabase.replaced }
    func recognizes(_ connection: any SQLConnection) throws(SQLError) -> Bool { try check(connection) }
}

/// Why a node doesn't use a database.
package enum DatabaseRefusal: Hashable, Sendable, CustomStringConvertible {
    case empty
    case foreign(installation: Int64)

    /// Follows the database's name.
    package var description: String {
        switch self {
        case .empty: "is empty"
        case .foreign(let installation): "belongs to another installation (\(installation))"
        }
    }
}

extension SQLConnection {
    package func hasTable(named name: String) throws(SQLError) -> Bool {
        let source = isPostgres ? "WHERE to_regclass($1) IS NOT NULL" : "FROM sqlite_master WHERE name = $1"
        return try !run("SELECT 1 \(source)", .text(name)).isEmpty
    }
}
