import AsyncIO
import Glibc
import NIOPosix

/// A thread of its own for a task that blocks or computes, which would otherwise occupy one that serves requests.
///
/// The task may call only synchronous methods of a shard. Swift 6.3 would suspend it at every `await` there, even
/// between a check and the continuation that depends on it (swiftlang/swift#85668). A new `Task` is free of this.
package final class DedicatedThread: TaskExecutor {
    private let pool = NIOThreadPool(numberOfThreads: 1)

    package static func run(isLowPriority: Bool = false, _ body: @escaping @Sendable () async throws -> Void)
        async throws
    {
        let thread = DedicatedThread()
        SchedulingPolicy.batch.apply(toThreadsOf: thread.pool.start)
        defer { thread.pool.shutdownGracefully { _ in } }
        if isLowPriority { thread.pool.submit { _ in lowerPriority() } }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask(executorPreference: thread) { try await body() }
            try await group.waitForAll()
        }
    }

    /// On Linux this affects only the calling thread.
    static func lowerPriority() { _ = setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, 10) }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        pool.submit { _ in job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
