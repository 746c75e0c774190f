private import AsyncIO
private import Glibc
private import Synchronization

/// A connection to a file, and the thread that uses it.
///
/// On a full disk the thread can *stall* inside SQLite until there is room (`IndexFault`). No caller waits for that: all
/// calls are refused until the stalled one has ended, and its transaction is rolled back unless it was being committed.
///
/// Safe to share: `connection` and `isCommitting` are used only on the thread.
final class SQLiteSession: @unchecked Sendable {
    private let thread: DatabaseThread
    private var connection: SQLiteConnection?
    private var isCommitting = false
    private let callers = Mutex(Callers())

    private struct Callers {
        /// How to refuse each call that has no answer yet, by its number.
        var waiting: [Int: @Sendable (SQLError) -> Void] = [:]
        var lastNumber = 0
        var isStalled = false
    }

    private static let fullDisk = SQLError.unavailable("SQLite: the disk is full: make room")

    func yieldToRequests() { thread.add { SchedulingPolicy.yieldToRequests() } }

    /// - Parameter settings: statements that the connection begins with
    init(_ name: String, path: String, patienceSeconds: Double, settings: String) async throws(SQLError) {
        thread = DatabaseThread(name: name)
        try await run { () throws(SQLError) in
            let connection = try SQLiteConnection(path: path, patienceSeconds: patienceSeconds)
            try Self.define(settings, for: connection, patienceSeconds)
            self.connection = connection
        }
    }

    /// Of several connections that turn on a file's write-ahead log at once, SQLite refuses some without any patience.
    private static func define(
        _ settings: String, for connection: SQLiteConnection, _ patienceSeconds: Double
    ) throws(SQLError) {
        let end = ContinuousClock.now + .seconds(patienceSeconds)
        while true {
            do throws(SQLError) {
                return try connection.define(settings)
            } catch {
                guard case .unavailable = error, ContinuousClock.now < end else { throw error }
                usleep(10_000)
            }
        }
    }

    func transaction<Value: Sendable>(
        _ begin: String, _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        try await run { () throws(SQLError) -> Value in
            guard let connection = self.connection else { throw .closed }
            defer { self.isCommitting = false }
            return try connection.transaction(begin) { (connection) throws(SQLError) in
                let value = try body(connection)
                if self.callers.withLock({ $0.isStalled }) { throw Self.fullDisk }
                self.isCommitting = true
                return value
            }
        }
    }

    /// Waits for running and waiting calls. A stalled connection stays open until the session is released.
    func close() async { try? await run { self.connection = nil } }

    private func run<Value: Sendable>(
        _ body: @escaping @Sendable () throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        let outcome = await withCheckedContinuation { (done: CheckedContinuation<Result<Value, SQLError>, Never>) in
            guard let call = admit(refusal: { done.resume(returning: .failure($0)) }) else {
                return done.resume(returning: .failure(Self.fullDisk))
            }
            thread.add { [self] in
                guard callers.withLock({ $0.waiting[call] != nil }) else { return }
                let result = IndexFault.retrying({ Result(catching: body) }, onWait: { self.stall(in: call) })
                if end(call) { done.resume(returning: result) }
            }
        }
        return try outcome.get()
    }

    /// Returns the number of a new call; nil while the thread is stalled.
    private func admit(refusal: @escaping @Sendable (SQLError) -> Void) -> Int? {
        callers.withLock { callers in
            if callers.isStalled { return nil }
            callers.lastNumber += 1
            callers.waiting[callers.lastNumber] = refusal
            return callers.lastNumber
        }
    }

    /// Returns whether the caller still waits.
    private func end(_ call: Int) -> Bool {
        callers.withLock { callers in
            callers.isStalled = false
            return callers.waiting.removeValue(forKey: call) != nil
        }
    }

    private func stall(in running: Int) {
        let waiting = callers.withLock { callers in
            callers.isStalled = true
            return exchange(&callers.waiting, with: [:])
        }
        let doubt = SQLError.unavailable(Self.fullDisk.reason + "; the change may or may not have been made")
        for (call, refuse) in waiting { refuse(call == running && isCommitting ? doubt : Self.fullDisk) }
    }
}
