import ClusterTopology
import Leaderboards
import TestSupport
import Testing

/// Moves take time, and each leads to a new table. The remaining moves must stay the same, since nodes prepare for
/// them.
@Suite("Pending moves")
struct PendingMoveTests {
    private let shards = ShardSet(count: 64)

    private func targets(_ owners: [ShardID: NodeID], _ table: PlacementTable) -> [ShardID: NodeID] {
        var targets: [ShardID: NodeID] = [:]
        for move in PlacementPlan(from: owners, to: table).moves { targets[move.shard] = move.to }
        return targets
    }

    @Test("The shards of a drained node go to the same nodes in any order", arguments: 0..<60)
    func draining(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let nodes = Cluster.nodes(3 + random.below(8), &random)
        var owners = PlacementTable(shards, on: nodes).current
        let orders = PlacementOrders(drained: [nodes[random.below(nodes.count)].id])
        var pending = targets(owners, PlacementTable(shards, on: nodes, current: owners, orders: orders))
        #expect(!pending.isEmpty)
        while let shard = pending.isEmpty ? nil : pending.keys.sorted()[random.below(pending.count)] {
            owners[shard] = pending.removeValue(forKey: shard)
            let table = PlacementTable(shards, on: nodes.shuffled(using: &random), current: owners, orders: orders)
            #expect(targets(owners, table) == pending)
        }
    }

    @Test("A new node gets the same shards in any order", arguments: 0..<60)
    func joining(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let nodes = Cluster.nodes(2 + random.below(8), &random)
        var owners = PlacementTable(shards, on: nodes).current
        let all = nodes + [Cluster.node(&random)]
        var pending = targets(owners, PlacementTable(shards, on: all, current: owners))
        while let shard = pending.isEmpty ? nil : pending.keys.sorted()[random.below(pending.count)] {
            owners[shard] = pending.removeValue(forKey: shard)
            let next = targets(owners, PlacementTable(shards, on: all, current: owners))
            // The last ones needn't move when the new node has nearly all of its share.
            for (shard, node) in next { #expect(pending[shard] == node) }
            pending = next
        }
    }

    @Test("As long as an owner is present, its followers don't depend on the next owner")
    func followers() {
        var random = SplitMix64(seed: 1)
        let nodes = Cluster.nodes(6, &random)
        let table = PlacementTable(shards, on: nodes)
        let owner = table.owner(of: ShardID(3))!
        let drained = PlacementTable(
            shards, on: nodes, current: table.current, orders: PlacementOrders(drained: [owner]))
        #expect(drained.owner(of: ShardID(3)) != owner)
        #expect(
            drained.followers(of: ShardID(3), owner: owner, count: 3) == table.followers(of: ShardID(3), count: 3))
    }
}
