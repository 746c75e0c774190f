package import ClusterTopology
package import Leaderboards
package import NodeCalls

/// The orders that operators have given to a cluster, wherever they are stored.
package protocol ClusterOrders: Sendable {
    /// The orders as this node last read them. While they can't be read, the last ones hold.
    func current() -> ShardOrders
    /// Quarantines a shard that this node has found damaged, for all nodes and through restarts, until an operator
    /// releases it. Best effort, and tried again.
    ///
    /// - Parameter release: the shard's entry in `ShardOrders.releases`. If there is a later one, the report is dropped
    ///   and `current` gets that release.
    func report(_ shard: ShardID, reason: String, after release: Int64?)
    /// Puts the pin of a shard in force, because this node follows the shard now, as the order asked it to. Best
    /// effort: called again until `current` has the change.
    func completeMove(of shard: ShardID)
    /// Reads the orders again at once, if possible.
    func refresh() async
}

package struct ShardOrders: Hashable, Sendable {
    package var placement: PlacementOrders
    /// Shards that no node touches, and why.
    package var quarantines: [ShardID: String] = [:]
    /// Identifies the last release of each shard from a quarantine, as far as this node knows.
    package var releases: [ShardID: Int64] = [:]
    /// Records that the logs have lost and operators have given up.
    package var losses: [ShardID: AcceptedLosses] = [:]

    package init(placement: PlacementOrders = .none) { self.placement = placement }
}
