import BackupStorage
import Synchronization

/// Runs `body`, and cancels it if `watch` ends first.
package func runWatched(
    _ body: @escaping @Sendable () async throws -> Void, by watch: @escaping @Sendable () async throws -> Void
) async throws {
    try await withThrowingTaskGroup(of: Void.self) { group in
        group.addTask { try await body() }
        group.addTask { try await watch() }
        _ = try await group.next()
        group.cancelAll()
    }
}

/// A database query that may outlast a round, so that a hanging database doesn't delay the records.
///
/// Its task is unstructured because a query can't be cancelled.
final class LingeringRead<Value: Sendable>: Sendable {
    private enum State {
        case idle
        case running(since: ContinuousClock.Instant)
        case done(Result<Value, any Error>)
    }

    private let state = Mutex(State.idle)

    /// Starts `read` unless an earlier one is outstanding. Returns nil if there is no result within half a second.
    func poll(_ read: @escaping @Sendable () async throws -> Value) async throws -> Value? {
        if case .idle = state.withLock({ $0 }) { await start(read) }
        switch state.withLock({ $0 }) {
        case .done(let result):
            state.withLock { $0 = .idle }
            return try result.get()
        case .running(let start) where start.duration(to: .now) > .seconds(10):
            throw BackupError.unavailable("the database doesn't respond")
        default: return nil
        }
    }

    private func start(_ read: @escaping @Sendable () async throws -> Value) async {
        state.withLock { $0 = .running(since: .now) }
        let timer = Task { try await Task.sleep(for: .milliseconds(500)) }
        Task {
            let result = await Task { try await read() }.result
            self.state.withLock { $0 = .done(result) }
            timer.cancel()
        }
        _ = await timer.result
    }
}
