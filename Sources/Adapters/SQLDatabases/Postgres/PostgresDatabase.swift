import Randomness
private import Synchronization

/// Postgres: a few connections, each on its own thread, opened on demand and again after they are lost.
package final class PostgresDatabase: SQLDatabase {
    private let configuration: PostgresConfiguration
    private let pool: SessionPool

    package init(_ configuration: PostgresConfiguration) {
        self.configuration = configuration
        let server = PostgresServer(configuration)
        let sessions = (0..<max(1, configuration.connectionCount)).map { number in
            PostgresSession(number: number, server: server)
        }
        pool = SessionPool(
            sessions: sessions, waiterCountMax: configuration.waiterCountMax, waitMax: configuration.waitMax)
    }

    /// Calls that wait for a connection.
    var waiterCount: Int { pool.waiterCount }

    package func read<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        try await measuring(isWrite: false) { () async throws(SQLError) -> Value in
            let begin = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"
            var missing: Set<String> = []
            while true {
                do throws(SQLError) {
                    return try await transact(begin, patience: configuration.statementTimeout, body)
                } catch {
                    // A snapshot can still list a volume that was dropped since. The next one doesn't.
                    guard error.reason.hasSuffix("(42P01)"), missing.insert(error.reason).inserted else { throw error }
                }
            }
        }
    }

    // READ COMMITTED: each statement sees everything committed before it. Since writers first lock what they change, a
    // transaction sees all earlier ones, and none fails with a serialization error.
    package func write<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        try await measuring(isWrite: true) { () throws(SQLError) in
            // If this node is cut off, its locks must end before other nodes' statements time out waiting for them.
            let idleMax = max(configuration.statementTimeout * 4 / 5, .seconds(4))
            let begin = "BEGIN; SET LOCAL idle_in_transaction_session_timeout = \(idleMax.milliseconds)"
            return try await transact(begin, patience: configuration.statementTimeout, body)
        }
    }

    package func migrate<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        let patience = configuration.migrationTimeout
        return try await measuring(isWrite: true) { () async throws(SQLError) -> Value in
            try await transact("BEGIN", patience: patience) { (connection) throws(SQLError) -> Value in
                try connection.define("SET LOCAL statement_timeout = \(patience.milliseconds)")
                try connection.define("SELECT pg_advisory_xact_lock(\(Self.migrationLock))")
                try connection.define(#"CREATE COLLATION IF NOT EXISTS "binary" FROM "C""#)
                return try body(connection)
            }
        }
    }

    package func close() async {
        for session in await pool.close() { await session.disconnect() }
    }

    /// "laurel" in ASCII, which no other program of the database should use.
    private static let migrationLock: Int64 = 0x6C61_7572_656C

    private func transact<Value: Sendable>(
        _ begin: String, patience: Duration,
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        var attempts = Attempts()
        while true {
            do throws(SQLError) {
                return try await pool.with { (session) async throws(SQLError) -> Value in
                    try await session.transaction(begin, patience: patience, body)
                }
            } catch {
                guard let pause = attempts.pause(after: error, jitter: .random(in: 0..<1)) else { throw error }
                try? await Task.sleep(for: pause)
            }
        }
    }
}

/// The retries of one call.
struct Attempts {
    private var collisionCount = 0
    private var lossCount = 0
    private var backoff = Backoff(.milliseconds(10) ... .milliseconds(80))

    static let collisionCountMax = 5

    /// How long to wait before the next attempt. Nil: don't retry.
    mutating func pause(after error: SQLError, jitter: Double) -> Duration? {
        switch error {
        case .collision:
            // The server rolled the transaction back.
            collisionCount += 1
            guard collisionCount < Self.collisionCountMax else { return nil }
            return backoff.next(jitter: jitter)
        case .lost:
            // Lost before the COMMIT was sent, or it would be `.unavailable`, so nothing was done. An idle connection
            // may have been dead for long; the retry opens a new one.
            lossCount += 1
            return lossCount == 1 ? .zero : nil
        default:
            return nil
        }
    }
}
