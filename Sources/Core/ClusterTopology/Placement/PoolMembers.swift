internal import Leaderboards

/// The nodes on which the shards of each pool may be.
///
/// A pool without a node that takes shards falls back to the common pool, and that one to all nodes: a shard is better
/// on a foreign node than on none. A node in several pools takes its share in each.
struct PoolMembers: Hashable, Sendable {
    /// By pool, in the order of the nodes' ids.
    private let nodesOfPool: [Pool: [Int]]
    /// The pool whose nodes and balance each pool uses.
    private let effective: [Pool: Pool?]
    private let weights: [Int]

    init(of nodes: [NodeProfile], for shards: ShardSet) {
        let takesAnything = nodes.contains { $0.weight > 0 }
        // If all nodes are being drained, they count the same.
        weights = nodes.map { takesAnything ? $0.weight : 1 }
        var nodesOfPool: [Pool: [Int]] = [:]
        for (index, node) in nodes.enumerated() where weights[index] > 0 {
            for pool in node.pools { nodesOfPool[pool, default: []].append(index) }
        }
        var effective: [Pool: Pool?] = [:]
        for pool in Set(shards.pools.values).union([.common]) {
            effective[pool] =
                nodesOfPool[pool] != nil ? .some(pool) : nodesOfPool[.common] != nil ? .some(.common) : .some(nil)
        }
        self.nodesOfPool = nodesOfPool
        self.effective = effective
    }

    /// The pool that balances shards of `pool`; nil for all nodes.
    func effectivePool(for pool: Pool) -> Pool? { effective[pool] ?? nil }

    /// The nodes that take shards, in order.
    func nodes(for pool: Pool) -> [Int] {
        guard let effective = effectivePool(for: pool) else { return weights.indices.filter { weights[$0] > 0 } }
        return nodesOfPool[effective] ?? []
    }

    func weight(of node: Int) -> Int { weights[node] }
}
