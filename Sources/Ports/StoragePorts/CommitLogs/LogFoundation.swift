package import Leaderboards
package import ShardModel

/// The last record of a shard's earlier history, which a new log continues. A checkpoint reflects it; the log doesn't
/// have it.
///
/// Such a log looks the same as one that was truncated there. Its first record has the next number and this hash, so
/// only a checkpoint that reflects exactly this record fits.
package struct LogFoundation: Hashable, Sendable {
    package var number: UInt64
    package var epoch: UInt64
    /// The chain hash after the record.
    package var hash: ChainHash
    /// Of the shard's last record in a damaged log, which the new history leaves behind. `.start` if there is none.
    package var position = LogPosition.start

    package init(number: UInt64, epoch: UInt64, hash: ChainHash) {
        self.number = number
        self.epoch = epoch
        self.hash = hash
    }
}

extension LogTail {
    /// The foundation as a tail.
    package init(_ foundation: LogFoundation) {
        point = ShardPoint(
            position: foundation.position, number: foundation.number, hash: foundation.hash, epoch: foundation.epoch)
        kind = .checkpointMark
        node = 0
        incarnation = 0
    }
}
