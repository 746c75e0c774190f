internal import Leaderboards
internal import StoragePorts

/// A run as a sequence of batches, read on demand. Stops when the reading task is cancelled.
struct LogRunEntries: LogEntries, AsyncIteratorProtocol {
    var run: LogRun

    mutating func next(isolation actor: isolated (any Actor)?) async throws(ReadError) -> [LogEntry]? {
        try await run.nextBatch()
    }

    func makeAsyncIterator() -> Self { self }
}
