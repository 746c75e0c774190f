internal import CommitLogs
internal import Leaderboards
internal import Logging
import NodeCalls
internal import Placement
internal import ShardModel

extension ShardKeeper {
    /// Exchanges layouts with the other nodes, and begins to keep the shards that a division adds.
    func grow(_ view: ClusterView, _ orders: ShardOrders) {
        let table = environment.table
        if let layout = view.layout { table.learn(layout) }
        if table.layout > view.layout ?? ShardLayout(environment.configuration.shardCount) {
            cluster.membership.publish(table.layout)
        }
        let added = table.all.dropFirst(shards.count)
        guard !added.isEmpty else { return }
        for shard in added {
            kept.append(KeptShard(ShardWatch(terms: cluster.terms, at: now, spread: spread)))
            kept[shard.id].losses = orders.losses[shard.id] ?? AcceptedLosses()
        }
        shards += added
        shardSet = ShardSet(count: shards.count)
        environment.logger.notice("the cluster has \(shards.count) shards")
        for place in selections.indices { updateSelection(of: place) }
    }
}
