import DequeModule
private import Foundation
import Telemetry

/// A thread for blocking calls, one after another: libpq waits for the network, and SQLite for the disk.
final class DatabaseThread: Sendable {
    private let queue: Queue

    init(name: String) {
        let queue = Queue()
        self.queue = queue
        let thread = Thread {
            nameCurrentThread(name)
            while let work = queue.next() { work() }
        }
        thread.start()
    }

    deinit { queue.end() }

    /// Runs `work` after all earlier work, without waiting for it.
    func add(_ work: @escaping @Sendable () -> Void) { queue.add(work) }

    /// Runs to the end even if the caller's task is cancelled: what was sent to the server can't be recalled.
    func run<Value: Sendable, Failure: Error>(
        _ body: @escaping @Sendable () throws(Failure) -> Value
    ) async throws(Failure) -> Value {
        let outcome = await withCheckedContinuation { (done: CheckedContinuation<Result<Value, Failure>, Never>) in
            queue.add { done.resume(returning: Result(catching: body)) }
        }
        return try outcome.get()
    }

    /// Safe to share: `work` and `isEnded` are used only with the condition locked.
    private final class Queue: @unchecked Sendable {
        private let condition = NSCondition()
        private var work: Deque<@Sendable () -> Void> = []
        private var isEnded = false

        func add(_ one: @escaping @Sendable () -> Void) {
            condition.withLock { work.append(one) }
            // After unlocking, or the thread would wake only to wait for the lock.
            condition.signal()
        }

        /// Waits for the next piece of work. Nil after `end`, once everything is done.
        func next() -> (@Sendable () -> Void)? {
            condition.withLock {
                while work.isEmpty, !isEnded { condition.wait() }
                return work.popFirst()
            }
        }

        func end() {
            condition.withLock {
                isEnded = true
                condition.broadcast()
            }
        }
    }
}
