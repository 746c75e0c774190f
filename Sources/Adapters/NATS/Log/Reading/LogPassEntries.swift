internal import Leaderboards
internal import StoragePorts

/// A pass as a sequence of batches, read on demand. Stops when the reading task is cancelled.
struct LogPassEntries: LogEntries, AsyncIteratorProtocol {
    var pass: LogPass

    mutating func next(isolation actor: isolated (any Actor)?) async throws(ReadError) -> [LogEntry]? {
        try await pass.nextBatch()
    }

    func makeAsyncIterator() -> Self { self }
}
