package import Leaderboards
package import ShardModel

/// Creates records of one shard that continue each other, as its owner does. For tests and benchmarks.
///
/// A value, so a copy made before `next` can create a refused record again.
package struct RecordChain: Sendable {
    package let shard: ShardID
    package var epoch: UInt64
    /// Number of the last record.
    package private(set) var number: UInt64 = 0
    package private(set) var hash = ChainHash.zero

    package init(shard: ShardID, epoch: UInt64 = 1) {
        self.shard = shard
        self.epoch = epoch
    }

    /// A chain that continues after an entry of a log.
    package init(after entry: LogEntry) {
        shard = entry.record.shard
        epoch = entry.record.epoch
        number = entry.record.number
        hash = entry.hash
    }

    package mutating func next(_ payload: [UInt8], kind: LogRecord.Kind = .data) -> EncodedRecord {
        let record = LogRecord(
            kind: kind, shard: shard, epoch: epoch, node: 1, incarnation: 1, number: number + 1, previousHash: hash,
            payload: payload
        ).encoded()
        number = record.number
        hash = record.hash
        return record
    }
}
