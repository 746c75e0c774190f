import Synchronization

/// Tells any number of tasks that the node is stopping. It stays raised.
final class StopSignal: Sendable {
    private let raised = Atomic(false)
    private let waiters = Mutex<(count: UInt64, all: [UInt64: AsyncStream<Void>.Continuation])>((0, [:]))

    var isRaised: Bool { raised.load(ordering: .acquiring) }

    func raise() {
        raised.store(true, ordering: .releasing)
        for waiter in waiters.withLock({ $0.all.values }) { waiter.finish() }
    }

    /// Returns once it is raised, or the task is cancelled.
    func wait() async {
        let (stream, waiter) = AsyncStream<Void>.makeStream()
        let number = waiters.withLock { waiters in
            waiters.count += 1
            waiters.all[waiters.count] = waiter
            return waiters.count
        }
        defer { waiters.withLock { $0.all[number] = nil } }
        if isRaised { return }
        for await _ in stream {}
    }
}
