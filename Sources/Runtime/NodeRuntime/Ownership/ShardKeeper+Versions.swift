internal import ClusterTopology
internal import Leaderboards
internal import Logging

// During an upgrade node by node, a log may have records that only newer nodes can read.
extension ShardKeeper {
    func shard(_ id: ShardID) -> ShardActor? { Int(id.number) < shards.count ? shards[Int(id.number)] : nil }

    /// Leaves a shard to the nodes that can read its log, until this one has been upgraded.
    ///
    /// This isn't a quarantine, which all nodes would obey: nothing is wrong with the log. The node doesn't follow the
    /// shard up to that record either, because its content would look complete and isn't.
    func leaveToNewerNodes(_ shard: ShardActor, _ what: String) async {
        if !kept[shard.id].isTooNew {
            kept[shard.id].isTooNew = true
            environment.logger.error(
                "shard \(shard.id) is left to nodes of a newer version, this one has to be upgraded: \(what)",
                metadata: ["shard": "\(shard.id)"])
        }
        await shard.vacate()
    }
}
