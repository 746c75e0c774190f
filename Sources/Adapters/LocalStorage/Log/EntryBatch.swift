internal import Leaderboards
internal import ShardModel
internal import StoragePorts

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

    init(after heldBack: LogEntry?) {
        guard let heldBack else { return }
        entries = [heldBack]
        unhashed = Array(repeating: nil, count: Int(heldBack.record.shard.number)) + [0]
    }

    /// Removes the last entry if it has no hash yet. It must begin the next batch.
    mutating func holdBack() -> LogEntry? {
        guard let last = entries.last, unhashed[Int(last.record.shard.number)].take() != nil else { return nil }
        return entries.removeLast()
    }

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

    /// - Parameter tails: the shards' last records, whose hashes are known
    mutating func finish(tails: ShardTails) -> [LogEntry] {
        for case let index? in unhashed {
            let entry = entries[index]
            let known = tails[entry.record.shard].flatMap { $0.position == entry.position ? $0.hash : nil }
            setHash(known ?? entry.record.encoded().hash, at: index)
        }
        return entries
    }

    private mutating func setHash(_ hash: ChainHash, at index: Int) {
        entries[index] = LogEntry(position: entries[index].position, record: entries[index].record, hash: hash)
    }
}
