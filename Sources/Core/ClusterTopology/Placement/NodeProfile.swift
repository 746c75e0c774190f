package import Leaderboards

/// The facts about a node that placement needs.
package struct NodeProfile: Hashable, Sendable {
    package var id: NodeID
    /// The node's share in proportion to others. 0 if it is being drained: then it takes no shards as long as any other
    /// node can.
    package var weight: Int
    package var zone: Zone
    package var pools: Set<Pool>

    package static let weightUsual = 100
    /// Bounded so that comparing two shares needs no more than 64 bits.
    package static let weightMax = 1_000_000

    /// - Parameter weight: limited to 0 to `weightMax`
    package init(id: NodeID, weight: Int = weightUsual, zone: Zone = Zone(""), pools: Set<Pool> = [.common]) {
        self.id = id
        self.weight = min(max(weight, 0), Self.weightMax)
        self.zone = zone
        self.pools = pools
    }
}

/// The shards, and the pools that they are in.
package struct ShardSet: Hashable, Sendable {
    package var count: Int
    /// The pools of shards that aren't in the common one.
    package var pools: [ShardID: Pool]

    package init(count: Int, pools: [ShardID: Pool] = [:]) {
        precondition(0...65_536 ~= count, "a shard has a 16-bit number")
        self.count = count
        self.pools = pools
    }

    package var ids: [ShardID] { (0..<count).map { ShardID(UInt16($0)) } }
    package func pool(of shard: ShardID) -> Pool { pools[shard] ?? .common }
}
