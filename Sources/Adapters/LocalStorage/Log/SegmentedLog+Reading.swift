package import Leaderboards
package import StoragePorts

private let closed = ReadError.failed("the log is closed")

extension SegmentedLog {
    package func entries(from position: LogPosition) async throws(ReadError) -> any LogEntries {
        let cursor = try await worker.run(or: closed) { () throws(ReadError) in try LogCursor(self, from: position) }
        return SegmentedLogEntries(cursor: cursor, worker: worker)
    }

    /// Calls `body` with every record from `position` on, in order, until it returns false. For replaying at start-up:
    /// blocks, and doesn't allocate per record. The bytes have the layout of `LogRecord+Codec` and a valid checksum,
    /// and can be used only during the call.
    package func forEachRecord(
        from position: LogPosition, _ body: (LogPosition, UnsafeRawBufferPointer) -> Bool
    ) throws(ReadError) {
        let cursor = try LogCursor(self, from: position)
        var isWanted = true
        while isWanted {
            let isFound = try unsafe cursor.visitGroup { position, record in
                if isWanted { isWanted = unsafe body(position, record) }
                return nil
            }
            if !isFound { return }
        }
    }
}

/// Entries that are read from the files on the log's reading thread.
private struct SegmentedLogEntries: LogEntries, AsyncIteratorProtocol {
    let cursor: LogCursor
    let worker: BlockingWorker

    mutating func next(isolation actor: isolated (any Actor)?) async throws(ReadError) -> [LogEntry]? {
        let batch = try await worker.run(or: closed) { [cursor] () throws(ReadError) in try cursor.batch() }
        return batch.isEmpty ? nil : batch
    }

    func makeAsyncIterator() -> Self { self }
}
