internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardModel
internal import StoragePorts

extension ShardKeeper {
    /// Exchanges layouts with the other nodes, and begins to keep the shards that a division adds.
    func grow(_ view: ClusterView, _ orders: ShardOrders) {
        let table = environment.table
        table.hear(view.layoutNumber)
        let layout = table.layout
        if layout.number > max(view.layoutNumber, ShardLayout(environment.configuration.shardCount).number) {
            cluster.membership.publish(layout)
        }
        let added = table.all.prefix(layout.shardCount).dropFirst(shards.count)
        shardSet = ShardSet(count: shards.count + added.count, pools: layout.pools)
        guard !added.isEmpty else { return }
        for shard in added {
            kept.append(KeptShard(ShardWatch(terms: cluster.terms, at: now, spread: spread)))
            kept[shard.id].losses = orders.losses[shard.id] ?? AcceptedLosses()
        }
        shards += added
        environment.logger.notice("the cluster has \(shards.count) shards")
        for place in selections.indices { updateSelection(of: place) }
    }
}

extension ShardLayout {
    fileprivate var pools: [ShardID: Pool] {
        var pools: [ShardID: Pool] = [:]
        for (index, dedication) in dedications.all.enumerated() where !dedication.pool.isEmpty {
            for residue in 0..<to {
                pools[ShardID(UInt16(dedications.shard(in: index + 1, residue: residue)))] = Pool(dedication.pool)
            }
        }
        return pools
    }
}
