import DequeModule
private import Synchronization

/// Lends each session to one call at a time. If none is free, calls wait in order, within a limit of number and time.
final class SessionPool: Sendable {
    private let state: Mutex<State>
    private let count: Int
    private let waiterCountMax: Int
    private let waitMax: Duration

    private struct State {
        /// The most recently used is last and goes out first, so sessions that are seldom needed stay unconnected.
        var idle: [PostgresSession]
        var waiters: Deque<Waiter> = []
        var isClosed = false
        var closing: [CheckedContinuation<Void, Never>] = []
    }

    init(sessions: [PostgresSession], waiterCountMax: Int, waitMax: Duration) {
        state = Mutex(State(idle: sessions.reversed()))
        count = sessions.count
        self.waiterCountMax = waiterCountMax
        self.waitMax = waitMax
    }

    var waiterCount: Int { state.withLock { $0.waiters.count } }

    func with<Value>(
        _ body: (PostgresSession) async throws(SQLError) -> Value
    ) async throws(SQLError) -> Value {
        let session = try await take()
        defer { giveBack(session) }
        return try await body(session)
    }

    /// Refuses waiting calls, waits until lent sessions are back, and returns all sessions.
    func close() async -> [PostgresSession] {
        let waiters = state.withLock { state in
            state.isClosed = true
            return exchange(&state.waiters, with: [])
        }
        for waiter in waiters { waiter.settle(.failure(.closed)) }
        await withCheckedContinuation { done in
            state.withLock { if $0.idle.count < count { $0.closing.append(done) } else { done.resume() } }
        }
        return state.withLock { $0.idle }
    }

    private func take() async throws(SQLError) -> PostgresSession {
        let waiter = Waiter()
        let idle = try state.withLock { state throws(SQLError) -> PostgresSession? in
            if state.isClosed { throw .closed }
            if let session = state.idle.popLast() { return session }
            guard state.waiters.count < waiterCountMax else { throw .overloaded }
            state.waiters.append(waiter)
            return nil
        }
        if let idle { return idle }
        let outcome = await withTaskGroup(of: Void.self) { group in
            group.addTask {
                // Ends early when a session comes free or the caller is cancelled.
                try? await Task.sleep(for: self.waitMax)
                self.giveUp(waiter)
            }
            defer { group.cancelAll() }
            return await waiter.wait()
        }
        return try outcome.get()
    }

    private func giveUp(_ waiter: Waiter) {
        waiter.settle(.failure(.unavailable("timed out waiting for a free database connection")))
        state.withLock { $0.waiters.removeAll { $0 === waiter } }
    }

    private func giveBack(_ session: PostgresSession) {
        state.withLock { state in
            while let waiter = state.waiters.popFirst() {
                if waiter.settle(.success(session)) { return }
            }
            state.idle.append(session)
            guard state.idle.count == count else { return }
            for done in exchange(&state.closing, with: []) { done.resume() }
        }
    }
}

/// A waiting call. The first outcome counts.
private final class Waiter: Sendable {
    typealias Outcome = Result<PostgresSession, SQLError>

    private enum State {
        case new
        case waiting(CheckedContinuation<Outcome, Never>)
        case settled(Outcome)
    }

    private let state = Mutex(State.new)

    /// Returns false if there was an outcome before.
    @discardableResult
    func settle(_ outcome: Outcome) -> Bool {
        state.withLock { state in
            if case .settled = state { return false }
            if case .waiting(let continuation) = state { continuation.resume(returning: outcome) }
            state = .settled(outcome)
            return true
        }
    }

    func wait() async -> Outcome {
        await withCheckedContinuation { continuation in
            state.withLock { state in
                if case .settled(let outcome) = state { return continuation.resume(returning: outcome) }
                state = .waiting(continuation)
            }
        }
    }
}
