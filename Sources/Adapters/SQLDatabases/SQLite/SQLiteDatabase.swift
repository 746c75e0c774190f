private import Glibc
private import Synchronization

/// A database in a file: one writer and several readers, each on its own thread.
///
/// Uses a write-ahead log and syncs every commit. Other processes may have the file open, too.
package final class SQLiteDatabase: SQLDatabase {
    private let writer: SQLiteSession
    private let readers: [SQLiteSession]
    private let calls: Mutex<Calls>

    private struct Calls {
        /// Calls that run or wait.
        var count = 0
        /// The same for each reader.
        var readCounts: [Int]
        var isClosed = false
    }

    /// Limit for calls that run or wait.
    static let callCountMax = 1000
    private static let readerCount = 3

    private init(writer: SQLiteSession, readers: [SQLiteSession]) {
        self.writer = writer
        self.readers = readers
        calls = Mutex(Calls(readCounts: readers.map { _ in 0 }))
    }

    /// - Parameters:
    ///   - patienceSeconds: how long a transaction waits for another process's
    ///   - isBackground: whether the writer yields to threads that serve requests
    package static func open(
        path: String, name: String = "sqlite", patienceSeconds: Double = 5, isBackground: Bool = false
    ) async throws(SQLError) -> SQLiteDatabase {
        try makeFile(path)
        // The first one makes the other two files.
        let writer = try await SQLiteSession(
            "\(name) writer", path: path, patienceSeconds: patienceSeconds,
            settings: "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON;"
                // Erased data is overwritten, and the write-ahead log shrinks again after a large transaction.
                + " PRAGMA secure_delete = ON; PRAGMA journal_size_limit = \(16 << 20)")
        let mode = try await writer.transaction("BEGIN") { (connection) throws(SQLError) in
            try connection.run("PRAGMA journal_mode")
        }
        // SQLite goes on without one where the file system can't share memory.
        guard mode == [SQLRow([.text("wal")])] else { throw .failed("SQLite can't use a write-ahead log for \(path)") }
        if isBackground { writer.yieldToRequests() }
        var readers: [SQLiteSession] = []
        for number in 0..<readerCount {
            readers.append(
                try await SQLiteSession(
                    "\(name) reader \(number)", path: path, patienceSeconds: patienceSeconds,
                    settings: "PRAGMA query_only = ON"))
        }
        return SQLiteDatabase(writer: writer, readers: readers)
    }

    /// The use of a file that nobody else has open.
    package enum PrivateUse {
        /// Filling it. The caller syncs it at the end, and discards it after a crash.
        case loading
        /// Keeping rows that another database has checked. They may arrive before the rows that they refer to.
        case copy
    }

    /// One session both reads and writes.
    package static func open(path: String, for use: PrivateUse) async throws(SQLError) -> SQLiteDatabase {
        try makeFile(path)
        let pragmas =
            switch use {
            case .loading: ["journal_mode = MEMORY", "synchronous = OFF", "foreign_keys = ON", "cache_size = -32768"]
            case .copy: ["journal_mode = WAL", "synchronous = FULL", "foreign_keys = OFF"]
            }
        let session = try await SQLiteSession(
            "sqlite \(use)", path: path, patienceSeconds: 5,
            settings: (pragmas + ["secure_delete = ON"]).map { "PRAGMA \($0)" }.joined(separator: "; "))
        return SQLiteDatabase(writer: session, readers: [session])
    }

    /// SQLite would create a file that all users can read. The files it adds beside this one get the same permissions.
    private static func makeFile(_ path: String) throws(SQLError) {
        let problem = making.withLock { (_) -> Int32 in
            let file = unsafe Glibc.open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
            guard file >= 0 else { return errno == EEXIST ? 0 : errno }
            Glibc.close(file)
            return 0
        }
        if problem != 0 { throw .failed("can't create \(path): \(unsafe String(cString: strerror(problem)))") }
    }

    /// One at a time: closing the new file drops all locks that this process holds on it (POSIX locks).
    private static let making = Mutex(())

    package func read<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        try begin()
        defer { end() }
        // A long read holds up nobody as long as another reader is free.
        let place = calls.withLock { calls in
            let place = calls.readCounts.indices.min { calls.readCounts[$0] < calls.readCounts[$1] }!
            calls.readCounts[place] += 1
            return place
        }
        defer { calls.withLock { $0.readCounts[place] -= 1 } }
        return try await measuring(isWrite: false) { () throws(SQLError) in
            try await readers[place].transaction("BEGIN", body)
        }
    }

    package func write<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        try begin()
        defer { end() }
        return try await measuring(isWrite: true) { () throws(SQLError) in
            try await writer.transaction("BEGIN IMMEDIATE", body)
        }
    }

    package func migrate<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        // Over all processes, only one immediate transaction runs at a time.
        try await write(body)
    }

    package func close() async {
        calls.withLock { $0.isClosed = true }
        for reader in readers { await reader.close() }
        // The last connection that is closed empties the write-ahead log.
        await writer.close()
    }

    private func begin() throws(SQLError) {
        try calls.withLock { calls throws(SQLError) in
            if calls.isClosed { throw .closed }
            if calls.count >= Self.callCountMax { throw .overloaded }
            calls.count += 1
        }
    }

    private func end() { calls.withLock { $0.count -= 1 } }
}
