import Randomness
private import Synchronization

/// A thread and its connection, if one is open.
///
/// Safe to share: `connection` and `generation` are used only on the thread.
final class PostgresSession: @unchecked Sendable {
    private let thread: DatabaseThread
    private let server: PostgresServer
    private var connection: PostgresConnection?
    private var generation = 0

    init(number: Int, server: PostgresServer) {
        thread = DatabaseThread(name: "postgres \(number)")
        self.server = server
    }

    func transaction<Value: Sendable>(
        _ begin: String, patience: Duration,
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        try await thread.run { () throws(SQLError) -> Value in
            let connection = try self.connected()
            do throws(SQLError) {
                return try connection.transaction(begin, patience: patience, body)
            } catch {
                if connection.isLost {
                    self.connection = nil
                    self.server.wasLost(generation: self.generation)
                }
                throw error
            }
        }
    }

    func disconnect() async { await thread.run { self.connection = nil } }

    private func connected() throws(SQLError) -> PostgresConnection {
        let newest = server.generation
        // What ended another connection has most likely ended this one, too.
        if let connection, generation == newest { return connection }
        connection = nil
        generation = newest
        let made = try server.connect()
        connection = made
        return made
    }
}

/// What the sessions of one server share.
final class PostgresServer: Sendable {
    private let configuration: PostgresConfiguration
    private let state: Mutex<State>

    private struct State {
        var gate: ConnectGate
        /// Incremented when a connection is lost.
        var generation = 0
        var lastProblem = ""
        var hasLookedForPooler = false
    }

    init(_ configuration: PostgresConfiguration) {
        self.configuration = configuration
        state = Mutex(State(gate: ConnectGate(Backoff(configuration.backoff))))
    }

    var generation: Int { state.withLock { $0.generation } }

    func wasLost(generation: Int) {
        state.withLock { if $0.generation == generation { $0.generation += 1 } }
    }

    func connect() throws(SQLError) -> PostgresConnection {
        let refusal = state.withLock { $0.gate.mayTry(at: .now) ? nil : $0.lastProblem }
        if let refusal { throw .unavailable(refusal) }
        do throws(SQLError) {
            let connection = try PostgresConnection(configuration)
            try refuseSharedProcess(of: connection)
            state.withLock { $0.gate.succeeded() }
            return connection
        } catch {
            state.withLock { state in
                state.gate.failed(at: .now, jitter: .random(in: 0..<1))
                state.lastProblem = error.reason
            }
            throw error
        }
    }

    /// Between two transactions a pooler in transaction mode lends a session's process to other clients, and with it
    /// the settings and prepared statements. It shows when a second connection gets the process of the first, idle one.
    private func refuseSharedProcess(of connection: PostgresConnection) throws(SQLError) {
        let isDue = state.withLock { !exchange(&$0.hasLookedForPooler, with: true) }
        // If no second connection can be had, nothing is proven.
        guard isDue, connection.isPooled, let second = try? PostgresConnection(configuration) else { return }
        guard second.serverProcess == connection.serverProcess else { return }
        state.withLock { $0.hasLookedForPooler = false }
        throw .failed(
            "the pooler in front of Postgres is in transaction mode; Laurel needs session mode (PgBouncer: pool_mode = session)"
        )
    }
}
