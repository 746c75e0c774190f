package import Leaderboards

/// Which node should own each shard and which should follow it: a function of the nodes present and of the current
/// owners. It only suggests; the log decides who owns a shard. It must not depend on an earlier table: two nodes could then
/// each take the other for the target of a shard, and neither would claim it.
///
/// Invariants: no node owns more than a tenth above its share of its pool, or the least that can't be avoided, unless
/// pins want it; from one table to the next only as many shards move as must (docs/internals/ownership.md); a pinned
/// shard is on the node of its pin, if that takes any shards (docs/internals/ownership.md).
package struct PlacementTable: Hashable, Sendable {
    package let shards: ShardSet
    /// In the order of their ids.
    package let nodes: [NodeProfile]
    /// The place in `nodes` of each shard's owner; -1 if there is no node.
    let owners: [Int]
    let members: PoolMembers
    package let orders: PlacementOrders

    /// - Parameters:
    ///   - nodes: in any order; of several with the same id one counts
    ///   - current: the known owners. A shard stays where it is within the bounds
    ///   - orders: what operators want
    ///   - zones: those of owners that are gone. They decide which nodes have followed their shards, and get them first
    package init(
        _ shards: ShardSet, on nodes: [NodeProfile], current: [ShardID: NodeID] = [:],
        orders: PlacementOrders = .none, zones: [NodeID: Zone] = [:]
    ) {
        self.shards = shards
        self.orders = orders
        self.nodes = Self.canonical(orders.applied(to: nodes))
        members = PoolMembers(of: self.nodes)
        var balancing = Balancing(
            shards: shards, nodes: self.nodes, members: members, current: current, pins: orders.pins)
        let choice = FollowerChoice(shards: shards, nodes: self.nodes, members: members)
        owners = balancing.owners { shard in
            current[shard].map { choice.followers(of: shard, owner: $0, in: zones[$0], count: nodes.count) } ?? []
        }
    }

    /// The table for these nodes that differs least from this one. The shards of missing nodes go to their followers as
    /// far as these have room.
    package func adapted(to nodes: [NodeProfile]) -> PlacementTable {
        adapted(to: nodes, orders)
    }

    /// The same, with other orders.
    package func adapted(to nodes: [NodeProfile], _ orders: PlacementOrders) -> PlacementTable {
        let zones = Dictionary(uniqueKeysWithValues: self.nodes.map { ($0.id, $0.zone) })
        return PlacementTable(shards, on: nodes, current: current, orders: orders, zones: zones)
    }

    /// The owner of each shard.
    package var current: [ShardID: NodeID] {
        var current: [ShardID: NodeID] = [:]
        for shard in shards.ids { current[shard] = owner(of: shard) }
        return current
    }

    package func owner(of shard: ShardID) -> NodeID? {
        let index = owners[Int(shard.number)]
        return index < 0 ? nil : nodes[index].id
    }

    package func shards(of node: NodeID) -> [ShardID] { shards.ids.filter { owner(of: $0) == node } }

    /// The nodes that should follow the shard, in order, when its target owns it (`FollowerChoice`). Fewer than `count`
    /// if there are no more; one more if an order says so.
    package func followers(of shard: ShardID, count: Int) -> [NodeID] {
        owner(of: shard).map { followers(of: shard, owner: $0, count: count) } ?? []
    }

    /// The same while another node owns the shard and hasn't handed it over yet.
    package func followers(of shard: ShardID, owner: NodeID, count: Int) -> [NodeID] {
        var followers = choice.followers(of: shard, owner: owner, count: count)
        if let next = orders.preparing[shard], next != owner, !followers.contains(next),
            preference(of: shard).contains(where: { nodes[$0].id == next })
        {
            followers.append(next)
        }
        return followers
    }

    /// All nodes of the shard's pool as places in `nodes`, in the order in which rendezvous hashing prefers them.
    func preference(of shard: ShardID) -> [Int] { choice.preference(of: shard) }

    private var choice: FollowerChoice { FollowerChoice(shards: shards, nodes: nodes, members: members) }

    private static func canonical(_ nodes: [NodeProfile]) -> [NodeProfile] {
        // If an id is given twice, the choice must not depend on the order of the input.
        let sorted = nodes.sorted { left, right in
            if left.id != right.id { return left.id < right.id }
            if left.weight != right.weight { return left.weight < right.weight }
            if left.zone != right.zone { return left.zone < right.zone }
            return left.pools.sorted().lexicographicallyPrecedes(right.pools.sorted())
        }
        return sorted.enumerated().filter { $0.offset == 0 || sorted[$0.offset - 1].id != $0.element.id }.map(\.element)
    }
}
