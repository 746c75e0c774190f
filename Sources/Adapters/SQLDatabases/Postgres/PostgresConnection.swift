internal import CPostgres
private import Glibc
internal import Leaderboards

/// A connection of libpq. Its calls wait for the server up to a timeout: a server that hangs counts as gone.
///
/// Used only on the thread of its session.
@safe final class PostgresConnection: SQLConnection {
    /// Each volume of the history has statements of its own, so new ones never stop coming.
    private static let preparedCountMax = 2048

    private let handle: OpaquePointer
    /// Names of prepared statements, by their text.
    private var prepared: [String: String] = [:]
    private var patience: Duration
    /// The connection can't be used any more.
    private(set) var isLost = false
    /// Identifies the server's process behind this connection. Without a pooler, each connection has its own.
    private(set) var serverProcess = ""
    /// Whether a connection pooler stands in between.
    private(set) var isPooled = false

    init(_ configuration: PostgresConfiguration) throws(SQLError) {
        patience = configuration.statementTimeout
        guard let handle = unsafe PQconnectdb(configuration.connectionText) else {
            throw .unavailable("no memory for a connection")
        }
        unsafe self.handle = handle
        guard unsafe PQstatus(handle) == CONNECTION_OK else {
            throw .unavailable(configuration.withoutPassword(unsafe String(cString: PQerrorMessage(handle))))
        }
        unsafe PQsetNoticeProcessor(handle, { _, _ in }, nil)
        unsafe PQsetnonblocking(handle, 1)
        let encoding = unsafe PQparameterStatus(handle, "server_encoding").map { unsafe String(cString: $0) } ?? ""
        guard encoding == "UTF8" else {
            throw .failed("the database's encoding is \(encoding), not UTF8 (CREATE DATABASE … ENCODING 'UTF8')")
        }
        try begin(configuration)
    }

    /// Sets what Laurel relies on. By a statement, since poolers don't pass on start-up options.
    private func begin(_ configuration: PostgresConfiguration) throws(SQLError) {
        let settings = configuration.sessionSettings.map { "set_config('\($0)', '\($1)', false)" }
        let statement = """
            SELECT pg_backend_pid(), CAST(pg_postmaster_start_time() AS TEXT), \(settings.joined(separator: ", "))
            """
        guard var row = try answer({ unsafe PQsendQuery(handle, statement) }).rows.first else { throw lost() }
        let number = try row.integer()
        serverProcess = "\(number) of \(try row.text())"
        // A pooler invents the process number that it reports when the connection starts.
        isPooled = unsafe number != Int64(PQbackendPID(handle))
    }

    deinit { unsafe PQfinish(handle) }

    // MARK: Statements

    func run(_ statement: String, _ values: [SQLValue]) throws(SQLError) -> [SQLRow] {
        try values.refuseZeroBytes()
        let name = try preparedName(statement)
        return try answer { send(name, values) }.rows
    }

    func define(_ statement: String) throws(SQLError) {
        let statement = statement.replacing(") WITHOUT ROWID", with: ")")
        _ = try answer { unsafe PQsendQuery(handle, statement) }
    }

    /// - Parameter patience: timeout for each statement. The server has its own (`statement_timeout`), set for the
    ///   session.
    func transaction<Value>(
        _ begin: String, patience: Duration, _ body: (any SQLConnection) throws(SQLError) -> Value
    ) throws(SQLError) -> Value {
        self.patience = patience
        try define(begin)
        let value: Value
        do throws(SQLError) {
            value = try body(self)
        } catch {
            if !isLost, (try? define("ROLLBACK")) == nil { isLost = true }
            throw error
        }
        try commit()
        return value
    }

    private func commit() throws(SQLError) {
        let command: String
        do throws(SQLError) {
            command = try answer { unsafe PQsendQuery(handle, "COMMIT") }.command
        } catch .lost(let reason) {
            throw .unavailable("\(reason); the change may or may not have been made")
        }
        // Postgres answers ROLLBACK if a statement of the transaction had failed.
        guard command == "COMMIT" else { throw .failed("Postgres answered a COMMIT with \(command)") }
    }

    /// By `COPY`, which takes a fraction of the time of statements.
    func insert(_ rows: [[SQLValue]], into table: String, _ columns: [String]) throws(SQLError) {
        try rows.joined().refuseZeroBytes()
        let deadline = ContinuousClock.now + patience + .seconds(1)
        let statement = "COPY \(table) (\(columns.joined(separator: ", "))) FROM STDIN"
        let ready = try firstResult(until: deadline) { unsafe PQsendQuery(handle, statement) }
        guard ready.takesCopy else {
            try passOverRest(until: deadline)
            throw notice(ready.error ?? .failed("Postgres takes no COPY"))
        }
        let lines = PostgresCopy(rows).bytes
        let isSent = unsafe PQputCopyData(handle, lines, Int32(lines.count)) == 1 && PQputCopyEnd(handle, nil) == 1
        guard isSent else { throw lost() }
        _ = try answer { 1 }
    }

    private func preparedName(_ statement: String) throws(SQLError) -> String {
        if let name = prepared[statement] { return name }
        if prepared.count >= Self.preparedCountMax {
            try define("DEALLOCATE ALL")
            prepared.removeAll()
        }
        let name = "s\(prepared.count)"
        _ = try answer { unsafe PQsendPrepare(handle, name, statement, 0, nil) }
        prepared[statement] = name
        return name
    }

    private func send(_ name: String, _ values: [SQLValue]) -> Int32 {
        // One block of zero-terminated texts, and pointers into it.
        var bytes: [CChar] = []
        let starts = values.map { value -> Int? in
            let text: String
            switch value {
            case .null: return nil
            case .integer(let number): text = String(number)
            case .text(let words): text = words
            case .bytes(let binary): text = PostgresBytes.text(of: binary)
            }
            defer { bytes.append(contentsOf: text.utf8CString) }
            return bytes.count
        }
        return unsafe bytes.withUnsafeBufferPointer { block in
            let pointers = unsafe starts.map { start in
                unsafe start.flatMap { unsafe block.baseAddress?.advanced(by: $0) }
            }
            return unsafe PQsendQueryPrepared(handle, name, Int32(values.count), pointers, nil, nil, 0)
        }
    }

    // MARK: Waiting

    /// Sends a statement and waits for its result.
    private func answer(_ send: () -> Int32) throws(SQLError) -> PostgresResult {
        // A server that is alive times out first.
        let deadline = ContinuousClock.now + patience + .seconds(1)
        let result = try firstResult(until: deadline, send)
        try passOverRest(until: deadline)
        if let error = result.error { throw notice(error) }
        return result
    }

    private func notice(_ error: SQLError) -> SQLError {
        if case .lost = error { isLost = true }
        guard unsafe PQstatus(handle) != CONNECTION_OK else { return error }
        return lost()
    }

    private func firstResult(
        until deadline: ContinuousClock.Instant, _ send: () -> Int32
    ) throws(SQLError) -> PostgresResult {
        guard !isLost else { throw .lost("the connection is gone") }
        guard send() == 1 else { throw lost() }
        while true {
            let left = unsafe PQflush(handle)
            guard left >= 0 else { throw lost() }
            if left == 0, unsafe PQisBusy(handle) == 0 { break }
            try wait(for: left == 0 ? POLLIN : POLLIN | POLLOUT, until: deadline)
            guard unsafe PQconsumeInput(handle) == 1 else { throw lost() }
        }
        guard let first = unsafe PQgetResult(handle) else { throw lost() }
        return unsafe PostgresResult(owning: first)
    }

    /// A statement has one result. The nil after it means that the server is ready for the next statement.
    private func passOverRest(until deadline: ContinuousClock.Instant) throws(SQLError) {
        while true {
            while unsafe PQisBusy(handle) == 1 {
                try wait(for: POLLIN, until: deadline)
                guard unsafe PQconsumeInput(handle) == 1 else { throw lost() }
            }
            guard let further = unsafe PQgetResult(handle) else { return }
            unsafe PQclear(further)
        }
    }

    private func wait(for events: Int32, until deadline: ContinuousClock.Instant) throws(SQLError) {
        let left = ContinuousClock.now.duration(to: deadline)
        guard left > .zero else {
            // Not `.lost`: a retry would wait as long again.
            isLost = true
            throw .unavailable("the database did not answer in time")
        }
        let milliseconds = Int32(clamping: left.milliseconds + 1)
        var descriptor = pollfd(fd: unsafe PQsocket(handle), events: Int16(events), revents: 0)
        // After an interruption or a timeout the caller calls again.
        _ = unsafe poll(&descriptor, 1, milliseconds)
    }

    private func lost() -> SQLError {
        isLost = true
        return .lost("the connection to the database was lost")
    }
}

extension PostgresConfiguration {
    /// The connection string for libpq.
    var connectionText: String {
        let defaults = [
            "connect_timeout": String(connectTimeoutSeconds),
            // After a fail-over the old primary may answer first.
            "target_session_attrs": "primary",
            // To notice a network that drops everything.
            "keepalives_idle": "10", "keepalives_interval": "3", "keepalives_count": "3", "tcp_user_timeout": "10000",
            // Whatever `PGCLIENTENCODING` and `PGOPTIONS` say.
            "client_encoding": "UTF8", "options": "",
        ]
        let parameters = parameters.merging(defaults) { own, _ in own }
        return parameters.sorted { $0.key < $1.key }.map { key, value in
            "\(key)='\(value.replacing("\\", with: "\\\\").replacing("'", with: "\\'"))'"
        }.joined(separator: " ")
    }

    /// Session settings that override those of the server, the database and the role.
    fileprivate var sessionSettings: [(name: String, value: String)] {
        [
            ("synchronous_commit", "on"), ("standard_conforming_strings", "on"), ("bytea_output", "hex"),
            ("default_transaction_isolation", "read committed"),
            ("statement_timeout", "\(statementTimeout.milliseconds)"),
            ("idle_in_transaction_session_timeout", "60000"),
            // A prepared statement keeps the plan for a small table until the next ANALYZE, however fast that grows.
            // Unavoidable scans now look so costly that Postgres would compile them.
            ("enable_seqscan", "off"), ("jit", "off"),
        ]
    }

    /// libpq's messages don't contain the password. This makes sure.
    func withoutPassword(_ message: String) -> String {
        let message = message.split(separator: "\n").map { $0.trimmingPrefix("\t") }.joined(separator: " ")
        guard let password = parameters["password"] else { return message }
        return message.replacing(password, with: "…")
    }
}

extension Duration {
    var milliseconds: Int64 { components.seconds * 1000 + components.attoseconds / 1_000_000_000_000_000 }
}
