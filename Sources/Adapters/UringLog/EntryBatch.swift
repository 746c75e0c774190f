internal import CommitLogs
internal import Leaderboards
internal import LogRecords

/// Decodes consecutive records of an open log.
///
/// Their hash chain was checked when they were appended or the log was opened. A large record therefore takes its hash from
/// the shard's next record, if the batch has it, and SHA-256 doesn't run over the log once more for each reader.
struct EntryBatch {
    /// Below this size, hashing costs no more than waiting for the next record.
    private static let deferredByteCountMin = 256

    private var entries: [LogEntry] = []
    /// By shard: the index of its last entry, if that has no hash yet.
    private var unhashed: [Int?] = []

    var count: Int { entries.count }

    /// Precondition: `bytes` are one valid record.
    mutating func add(_ bytes: UnsafeRawBufferPointer, at position: LogPosition) throws(LogRecord.DecodingError) {
        let record = try unsafe LogRecord(validated: bytes)
        let shard = Int(record.shard.number)
        if shard >= unhashed.count { unhashed += repeatElement(nil, count: shard + 1 - unhashed.count) }
        if let previous = unhashed[shard] { setHash(record.previousHash, at: previous) }
        let isDeferred = bytes.count >= Self.deferredByteCountMin
        unhashed[shard] = isDeferred ? entries.count : nil
        let hash = unsafe isDeferred ? .zero : record.previousHash.extended(by: bytes)
        entries.append(LogEntry(position: position, record: record, hash: hash))
    }

    mutating func finish() -> [LogEntry] {
        for case let index? in unhashed { setHash(entries[index].record.encoded().hash, at: index) }
        return entries
    }

    private mutating func setHash(_ hash: ChainHash, at index: Int) {
        entries[index] = LogEntry(position: entries[index].position, record: entries[index].record, hash: hash)
    }
}
