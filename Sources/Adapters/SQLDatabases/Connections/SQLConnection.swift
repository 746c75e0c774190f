package import ControlPlane

/// A connection to a database inside one transaction, used by one thread at a time.
///
/// Statements use the SQL that SQLite and Postgres share: parameters are `$1`, `$2`, … in the order of their first
/// appearance, and columns are BIGINT, TEXT or BYTEA.
package protocol SQLConnection {
    /// Runs a statement that will be run again, and returns its rows.
    @discardableResult
    func run(_ statement: String, _ values: [SQLValue]) throws(SQLError) -> [SQLRow]

    /// Runs a statement of a migration. A table may end with `WITHOUT ROWID`, which only SQLite knows.
    func define(_ statement: String) throws(SQLError)

    /// Adds many rows, each with its values in the order of the columns.
    func insert(_ rows: [[SQLValue]], into table: String, _ columns: [String]) throws(SQLError)
}

extension SQLConnection {
    package var isPostgres: Bool { Self.self == PostgresConnection.self }

    package func insert(_ rows: [[SQLValue]], into table: String, _ columns: [String]) throws(SQLError) {
        try run(each: rows) { "INSERT INTO \(table) (\(columns.joined(separator: ", "))) VALUES \($0)" }
    }

    /// Runs a statement for many rows at a time, in a few forms, so that each is prepared once. Returns all results.
    ///
    /// - Parameters:
    ///   - values: the parameters in front of the rows
    ///   - statement: gets the places of rows, such as `($1, $2), ($3, $4)`
    @discardableResult
    package func run(
        _ values: [SQLValue] = [], each rows: [[SQLValue]], _ statement: (_ places: String) -> String
    ) throws(SQLError) -> [SQLRow] {
        var (rest, results) = (rows[...], [SQLRow]())
        for count in [64, 8, 1] where rest.count >= count {
            let width = rows[0].count
            let places = (0..<count).map { row in
                let first = values.count + row * width
                return "(" + (1...width).map { "$\(first + $0)" }.joined(separator: ", ") + ")"
            }
            let text = statement(places.joined(separator: ", "))
            while rest.count >= count {
                results += try run(text, values + rest.prefix(count).joined())
                rest = rest.dropFirst(count)
            }
        }
        return results
    }

    @discardableResult
    package func run(_ statement: String, _ values: SQLValue...) throws(SQLError) -> [SQLRow] {
        try run(statement, values)
    }
}

/// The clauses after `WHERE`, with their parameters.
struct SQLFilter {
    var condition: String
    var values: [SQLValue]

    /// - Parameter clause: has `?` for its first parameter and `!` for its second
    mutating func add(_ clause: String, _ parameters: SQLValue..., separator: String = " AND ") {
        let first = values.count + 1
        condition += separator + clause.replacing("?", with: "$\(first)").replacing("!", with: "$\(first + 1)")
        values += parameters
    }
}

/// A database that runs transactions. A body may run more than once, so it must do nothing but use the connection.
///
/// Calls don't block their caller's thread.
package protocol SQLDatabase: Sendable {
    /// A read-only transaction: all its statements see one state of the database.
    func read<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value

    /// All or nothing. If the body begins by locking what it changes, no other transaction changes that after it was
    /// read.
    func write<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value

    /// A write that may take minutes. Only one runs at a time, over all processes.
    func migrate<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value

    func close() async
}

package enum SQLError: Error, Equatable {
    /// A unique index already has this value.
    case exists
    /// A foreign key refers to nothing.
    case ownerMissing
    /// Rolled back because of a conflict with another transaction. Worth a retry.
    case collision
    /// The connection is gone, and with it the transaction.
    case lost(String)
    /// The database can't be reached, or it isn't known whether the transaction was committed.
    case unavailable(String)
    case failed(String)
    /// The body's own decision.
    case refused(ControlError)

    static let closed = unavailable("the store was closed")
    static let overloaded = unavailable("too many calls are waiting for the database")

    /// For the operator.
    package var reason: String {
        switch self {
        case .lost(let reason), .unavailable(let reason), .failed(let reason): reason
        case .exists, .ownerMissing, .collision, .refused: ""
        }
    }

    package var forCallers: ControlError {
        switch self {
        case .exists: .exists("the same")
        case .ownerMissing: .notFound("what it belongs to")
        case .collision: .unavailable("too many conflicting transactions")
        case .lost(let reason), .unavailable(let reason): .unavailable(reason)
        case .failed(let reason): .failed(reason)
        case .refused(let error): error
        }
    }
}
