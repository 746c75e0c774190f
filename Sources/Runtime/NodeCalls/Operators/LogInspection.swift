package import Leaderboards
package import ShardModel

/// What was read of one shard's log, and the problems found.
package struct LogInspection: Sendable {
    /// A record without its content.
    package struct Line: Hashable, Sendable {
        package var number: UInt64
        package var position: LogPosition
        package var epoch: UInt64
        package var kind: LogRecord.Kind
        package var node: UInt64
        package var incarnation: UInt64
        package var byteCount: Int
        /// The chain hash after it.
        package var hash: ChainHash

        package init(
            number: UInt64, position: LogPosition, epoch: UInt64, kind: LogRecord.Kind, node: UInt64,
            incarnation: UInt64, byteCount: Int, hash: ChainHash
        ) {
            self.number = number
            self.position = position
            self.epoch = epoch
            self.kind = kind
            self.node = node
            self.incarnation = incarnation
            self.byteCount = byteCount
            self.hash = hash
        }
    }

    package var lines: [Line] = []
    package var problems: [String] = []
    /// The position of the next record; nil at the end.
    package var next: LogPosition?

    package init() {}
}
