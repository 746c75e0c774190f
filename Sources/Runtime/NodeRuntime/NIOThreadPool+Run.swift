import NIOPosix

extension NIOThreadPool {
    /// Runs blocking work. Throws `stopping` instead if the pool is shut down or the task is cancelled.
    func run<Value: Sendable, Failure: Error>(
        or stopping: Failure, _ body: @escaping @Sendable () throws(Failure) -> Value
    ) async throws(Failure) -> Value {
        do { return try await runIfActive { try body() } } catch { throw error as? Failure ?? stopping }
    }
}
