import Synchronization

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
