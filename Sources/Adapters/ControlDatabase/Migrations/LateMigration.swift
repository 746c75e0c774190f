import SQLDatabases
private import Synchronization

/// A control database that was down when the node started. It is migrated before its first transaction.
final class LateMigration: SQLDatabase {
    private let database: any SQLDatabase
    private let isMigrated = Atomic(false)

    init(_ database: any SQLDatabase) { self.database = database }

    func read<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        try await migrated().read(body)
    }

    func write<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        try await migrated().write(body)
    }

    func migrate<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        try await migrated().migrate(body)
    }

    func close() async { await database.close() }

    private func migrated() async throws(SQLError) -> any SQLDatabase {
        if isMigrated.load(ordering: .acquiring) { return database }
        try await SQLControlStore.migrate(database)
        isMigrated.store(true, ordering: .releasing)
        return database
    }
}
