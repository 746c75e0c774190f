package import Leaderboards

/// A point in a shard's history: a record, and the chain hash after it.
package struct ShardPoint: Hashable, Sendable {
    package var position: LogPosition
    package var number: UInt64
    package var hash: ChainHash
    package var epoch: UInt64

    /// Before the first record.
    package static let start = ShardPoint(position: .start, number: 0, hash: .zero, epoch: 0)

    package init(position: LogPosition, number: UInt64, hash: ChainHash, epoch: UInt64) {
        self.position = position
        self.number = number
        self.hash = hash
        self.epoch = epoch
    }
}
