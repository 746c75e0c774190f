internal import ShardModel
internal import StoragePorts

extension LogEntries {
    /// Makes an existential iterable with its typed error.
    func makeRecoveryIterator() -> AnyEntriesIterator { AnyEntriesIterator(self) }
}

struct AnyEntriesIterator {
    private var advance: () async throws(ReadError) -> [LogEntry]?

    init<Entries: LogEntries>(_ entries: Entries) {
        var iterator = entries.makeAsyncIterator()
        advance = { () async throws(ReadError) in try await iterator.next(isolation: nil) }
    }

    mutating func next() async throws(ReadError) -> [LogEntry]? { try await advance() }
}
