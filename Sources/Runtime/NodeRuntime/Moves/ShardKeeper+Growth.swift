internal import CommitLogs
internal import Leaderboards
internal import Logging
import NodeCalls
internal import Placement
internal import ShardModel

extension ShardKeeper {
    /// Exchanges layouts with the other nodes, and begins to keep the shards that a division adds.
    func grow(_ view: ClusterView, _ orders: ShardOrders, _ group: inout DiscardingTaskGroup) {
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
        for some in Dictionary(grouping: added, by: { self.group(of: $0.id) }).values {
            group.addTask { await self.look(atNew: some) }
        }
    }

    /// The watch has passed over the records that these shards had before this node knew of them.
    private func look(atNew added: [ShardActor]) async {
        var rest = added
        while !rest.isEmpty, !Task.isCancelled {
            let shard = rest.removeFirst()
            do throws(ReadError) {
                if let tail = try await cluster.logs[group(of: shard.id)].tail(of: shard.id) {
                    await saw(LastWord(tail), of: shard)
                }
            } catch {
                if kept[shard.id].hindrance == nil { rest.append(shard) }
                try? await environment.clock.sleep(for: .milliseconds(100))
            }
        }
    }
}
