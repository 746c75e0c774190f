internal import CUring
internal import Glibc

/// State behind a lock with a condition variable, which `Mutex` lacks.
@safe final class Monitor<State>: @unchecked Sendable {
    // Safe to share: `state` is used only while the lock is held.
    private let mutex: UnsafeMutablePointer<pthread_mutex_t>
    private let condition: UnsafeMutablePointer<pthread_cond_t>
    private var state: State

    init(_ state: sending State) {
        self.state = state
        unsafe mutex = .allocate(capacity: 1)
        unsafe condition = .allocate(capacity: 1)
        unsafe mutex.initialize(to: pthread_mutex_t())
        unsafe condition.initialize(to: pthread_cond_t())
        _ = unsafe pthread_mutex_init(mutex, nil)
        _ = unsafe pthread_cond_init(condition, nil)
    }

    deinit {
        unsafe pthread_cond_destroy(condition)
        unsafe pthread_mutex_destroy(mutex)
        unsafe condition.deallocate()
        unsafe mutex.deallocate()
    }

    func withLock<Result, Failure>(
        _ body: (inout State) throws(Failure) -> Result
    ) throws(Failure) -> Result {
        unsafe pthread_mutex_lock(mutex)
        defer { unsafe pthread_mutex_unlock(mutex) }
        return try body(&state)
    }

    /// Waits until `body` returns a value. Calls it again after each `signal`.
    func wait<Result>(until body: (inout State) -> Result?) -> Result {
        unsafe pthread_mutex_lock(mutex)
        defer { unsafe pthread_mutex_unlock(mutex) }
        while true {
            if let result = body(&state) { return result }
            _ = unsafe pthread_cond_wait(condition, mutex)
        }
    }

    /// Wakes all waiting threads.
    func signal() { _ = unsafe pthread_cond_broadcast(condition) }
}

/// A thread of the operating system, for work that blocks.
@safe struct LogThread: Sendable {
    private let identifier: pthread_t

    /// Starts a thread. `name` is at most 15 bytes long.
    init(name: String, _ body: @escaping @Sendable () -> Void) {
        final class Box {
            let body: @Sendable () -> Void
            init(_ body: @escaping @Sendable () -> Void) { self.body = body }
        }
        var identifier = pthread_t()
        let box = Box {
            unsafe posix_name_thread(name)
            body()
        }
        let result = unsafe pthread_create(
            &identifier, nil,
            { argument in
                unsafe Unmanaged<Box>.fromOpaque(argument!).takeRetainedValue().body()
                return nil
            }, unsafe Unmanaged.passRetained(box).toOpaque())
        precondition(result == 0, "can't create a thread: error \(result)")
        self.identifier = identifier
    }

    /// Waits for the thread to end. Call once, and not on the thread itself.
    func join() { _ = pthread_join(identifier, nil) }
}

/// Runs blocking jobs in order on one thread.
final class BlockingWorker: Sendable {
    private struct Queue {
        var jobs: [@Sendable () -> Void] = []
        var isStopped = false
    }

    private let queue = Monitor(Queue())
    private let thread: LogThread

    init(name: String) {
        let queue = queue
        thread = LogThread(name: name) {
            while true {
                let jobs = queue.wait { queue in
                    defer { queue.jobs = [] }
                    return queue.jobs.isEmpty && !queue.isStopped ? nil : queue.jobs
                }
                if jobs.isEmpty { return }
                for job in jobs { job() }
            }
        }
    }

    /// Runs `body` on the thread. Throws `stopped` if the worker was already stopped.
    func run<Value: Sendable, Failure>(
        or stopped: Failure, _ body: @escaping @Sendable () throws(Failure) -> Value
    ) async throws(Failure) -> Value {
        try unsafe await withUnsafeContinuation { (continuation: UnsafeContinuation<Result<Value, Failure>, Never>) in
            let isAccepted = queue.withLock { queue in
                if queue.isStopped { return false }
                queue.jobs.append { unsafe continuation.resume(returning: Result(catching: body)) }
                return true
            }
            if isAccepted { queue.signal() } else { unsafe continuation.resume(returning: .failure(stopped)) }
        }.get()
    }

    /// Runs the accepted jobs, then ends the thread.
    func stop() {
        queue.withLock { $0.isStopped = true }
        queue.signal()
        thread.join()
    }
}
