package import Leaderboards

/// Orders of operators to placement, in addition to what nodes say about themselves.
package struct PlacementOrders: Hashable, Sendable {
    /// The node on which each of these shards is kept, as long as it takes shards.
    package var pins: [ShardID: NodeID]
    /// The node that follows each of these shards in addition to the usual ones. It comes before a pin, so that the
    /// node has the shard before it owns it.
    package var preparing: [ShardID: NodeID]
    /// Nodes that own and follow nothing, as long as any other node can.
    package var drained: Set<NodeID>
    /// Nodes that count as absent.
    package var removed: Set<NodeID>

    package static let none = PlacementOrders()

    package init(
        pins: [ShardID: NodeID] = [:], preparing: [ShardID: NodeID] = [:], drained: Set<NodeID> = [],
        removed: Set<NodeID> = []
    ) {
        self.pins = pins
        self.preparing = preparing
        self.drained = drained
        self.removed = removed
    }

    /// The nodes as the orders want them: without removed ones, and with the weight 0 for drained ones.
    package func applied(to nodes: [NodeProfile]) -> [NodeProfile] {
        let there = nodes.filter { !removed.contains($0.id) }
        // If all present nodes were removed, no node would be left for their shards.
        return (there.isEmpty ? nodes : there).map { node in
            guard drained.contains(node.id) else { return node }
            var emptied = node
            emptied.weight = 0
            return emptied
        }
    }
}
