import Synchronization

extension Array where Element: Sendable {
    /// Runs `work` for up to `width` elements at once, and passes the results to `take` as they arrive.
    func inParallel<Value: Sendable>(
        _ width: Int, _ work: @escaping @Sendable (Element) async throws -> Value,
        then take: (Value) -> Void = { _ in }
    ) async throws {
        try await withThrowingTaskGroup(of: Value.self) { group in
            for (index, element) in enumerated() {
                if index >= width, let value = try await group.next() { take(value) }
                try Task.checkCancellation()
                group.addTask { try await work(element) }
            }
            while let value = try await group.next() { take(value) }
        }
    }
}

/// Reports a download every two seconds, and at its end.
final class TransferProgress: Sendable {
    private let name: String
    private let total: Int
    private let say: @Sendable (String) -> Void
    private let state = Mutex((done: 0, reportedAt: ContinuousClock.now))

    init(_ name: String, total: Int, say: @escaping @Sendable (String) -> Void) {
        self.name = name
        self.total = total
        self.say = say
    }

    func add(_ byteCount: Int) {
        state.withLock { state in
            state.done += byteCount
            guard state.done == total || state.reportedAt.duration(to: .now) >= .seconds(2) else { return }
            state.reportedAt = .now
            say("\(name): downloaded \(state.done) of \(total) bytes.")
        }
    }
}
