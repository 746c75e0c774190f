package import Leaderboards

/// A program other than a node that reads a shared log and must not miss a record, such as an export to a database.
///
/// The log remembers what each consumer has acknowledged, even while it is disconnected, and keeps the rest for it.
/// Readers that only follow along aren't consumers.
package struct LogConsumer: Hashable, Sendable {
    package var name: String
    /// The shards that it reads. Nil: all shards of the log.
    package var shards: Set<ShardID>?
    /// The consumer has acknowledged everything below. Nil if that isn't known at the moment.
    package var floor: LogPosition?
    /// Number of records that it hasn't acknowledged, delivered or not. Nil if not known.
    package var unacknowledgedCount: UInt64?

    package init(
        _ name: String, shards: Set<ShardID>? = nil, floor: LogPosition?, unacknowledgedCount: UInt64? = nil
    ) {
        self.name = name
        self.shards = shards
        self.floor = floor
        self.unacknowledgedCount = unacknowledgedCount
    }

    package func reads(_ shard: ShardID) -> Bool { shards?.contains(shard) ?? true }
}
