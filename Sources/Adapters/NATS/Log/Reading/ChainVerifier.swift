internal import Leaderboards
internal import ShardModel
internal import StoragePorts

/// Checks that the records read of each shard continue its hash chain.
///
/// The first record seen of a shard is accepted as it is, since a reader may begin anywhere.
struct ChainVerifier {
    private var tails: [ShardID: LogTail]

    /// - Parameter tails: the records that the next ones of these shards must follow
    init(_ tails: [ShardID: LogTail] = [:]) { self.tails = tails }

    subscript(shard: ShardID) -> LogTail? { tails[shard] }

    /// Accepts the entry, or returns why it can't come next.
    mutating func take(_ entry: LogEntry) -> RecordProblem? {
        if let tail = tails[entry.record.shard] {
            if entry.position <= tail.position {
                return RecordProblem("position \(entry.position) after \(tail.position)")
            }
            if let problem = LogTail.problem(of: entry.record, following: tail) { return RecordProblem(problem) }
        }
        tails[entry.record.shard] = LogTail(entry)
        return nil
    }
}
