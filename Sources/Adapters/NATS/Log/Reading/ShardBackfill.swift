internal import Leaderboards
internal import ShardModel
internal import StoragePorts

/// Reads a shard's records up to its head, which a poll has already returned.
///
/// Usually the head follows the last record read, and nothing is requested. Otherwise its number says how many are
/// missing. A head that is damaged or doesn't continue the chain is read again, so that `LogPass` decides what is wrong.
struct ShardBackfill: Sendable {
    let shard: ShardID
    /// The last record read.
    private(set) var tail: LogTail?
    /// The result of the last `advanced()`.
    private(set) var entries: [LogEntry] = []
    private let head: LogEntry?
    private let end: UInt64
    private var run: LogPass

    init(_ reader: LogReader, _ shard: ShardID, from next: UInt64, following tail: LogTail?, to head: StoredMessage) {
        self.shard = shard
        self.tail = tail
        self.head = try? head.entry(in: reader.group).get()
        end = head.sequence
        run = LogPass(reader, .shard(shard), from: tail?.position ?? LogPosition(next), .through(end), following: tail)
    }

    var isDone: Bool { tail?.position.value ?? 0 >= end }

    /// Reads one batch.
    func advanced() async throws(ReadError) -> ShardBackfill {
        var next = self
        next.entries = []
        if next.takeHead() { return next }
        if let head, let tail, head.record.number > tail.number + 1 {
            next.run.batchCount = min(LogReader.batchCount, Int(clamping: head.record.number - tail.number - 1))
        }
        next.entries = try await next.run.nextBatch() ?? []
        guard let last = next.entries.last else { throw .failed("a replica returned \(end) out of order") }
        next.tail = LogTail(last)
        _ = next.takeHead()
        return next
    }

    private mutating func takeHead() -> Bool {
        guard let head, LogTail.problem(of: head.record, following: tail) == nil else { return false }
        run.reader.witness.note(head)
        entries.append(head)
        tail = LogTail(head)
        return true
    }
}
