internal import Synchronization

/// An asynchronous lock: callers take turns.
final class RefreshTurn: Sendable {
    /// Nil while the lock is free.
    private let waiting = Mutex<[CheckedContinuation<Void, Never>]?>(nil)

    func begin() async {
        await withCheckedContinuation { (continuation: CheckedContinuation<Void, Never>) in
            waiting.withLock { waiting in
                guard waiting == nil else { return waiting!.append(continuation) }
                waiting = []
                continuation.resume()
            }
        }
    }

    func end() {
        waiting.withLock { waiting in
            if waiting?.isEmpty == false { waiting?.removeFirst().resume() } else { waiting = nil }
        }
    }
}
