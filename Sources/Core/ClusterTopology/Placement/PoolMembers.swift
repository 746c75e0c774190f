internal import Leaderboards

/// The nodes on which the shards of each pool may be.
///
/// A pool without a node that takes shards falls back to the common pool, and that one to all nodes: a shard is better
/// on a foreign node than on none. A node in several pools takes its share in each.
struct PoolMembers: Hashable, Sendable {
    /// By pool, in the order of the nodes' ids.
    private let nodesOfPool: [Pool: [Int]]
    private let weights: [Int]

    init(of nodes: [NodeProfile]) {
        let takesAnything = nodes.contains { $0.weight > 0 }
        // If all nodes are being drained, they count the same.
        weights = nodes.map { takesAnything ? $0.weight : 1 }
        var nodesOfPool: [Pool: [Int]] = [:]
        for (index, node) in nodes.enumerated() where weights[index] > 0 {
            for pool in node.pools { nodesOfPool[pool, default: []].append(index) }
        }
        self.nodesOfPool = nodesOfPool
    }

    /// The pool that balances shards of `pool`; nil for all nodes.
    func effectivePool(for pool: Pool) -> Pool? {
        nodesOfPool[pool] != nil ? pool : nodesOfPool[.common] != nil ? .common : nil
    }

    /// The nodes that take shards, in order.
    func nodes(for pool: Pool) -> [Int] {
        guard let effective = effectivePool(for: pool) else { return weights.indices.filter { weights[$0] > 0 } }
        return nodesOfPool[effective] ?? []
    }

    func weight(of node: Int) -> Int { weights[node] }
}
