internal import ClusterTopology
internal import Leaderboards
internal import Logging
internal import NodeCalls
internal import Telemetry

// During an upgrade node by node, a log may have records that only newer nodes can read.
extension ShardKeeper {
    func shard(_ id: ShardID) -> ShardActor? { Int(id.number) < shards.count ? shards[Int(id.number)] : nil }

    /// How long after its start a node counts as the newcomer.
    private static var joiningTime: Duration { .seconds(60) }

    /// Stops this node, and returns false, if it has joined a node that couldn't read its records.
    ///
    /// If the outdated node is the newcomer, it is only reported: one forgotten machine must not stop a cluster.
    func checkVersions(since start: Duration, reported: inout NodeID?) -> Bool {
        let members = cluster.membership.members()
        environment.ownership?.revision.ofMembers = members.commonRevision
        let outdated = members.first(olderThan: LogRevision.oldestSupported)
        defer { reported = outdated?.id }
        if outdated == nil, reported != nil { RaisedFaults.clear("an outdated node") }
        guard let outdated, outdated.id != reported else { return true }
        let problem =
            "node \(outdated.title) runs version \(outdated.version), which is too old to share a cluster with this one"
        guard now - start > Self.joiningTime else {
            environment.fail("\(problem): stop that node, or upgrade one release at a time")
            return false
        }
        environment.logger.raise(
            Fault(.configuration, "The \(problem).", advice: "Stop that node, or upgrade one release at a time."),
            of: "an outdated node")
        return true
    }

    /// Leaves a shard to the nodes that can read its log, until this one has been upgraded.
    ///
    /// This isn't a quarantine, which all nodes would obey: nothing is wrong with the log. The node doesn't follow the
    /// shard up to that record either, because its content would look complete and isn't.
    func leaveToNewerNodes(_ shard: ShardActor, _ what: String) async {
        if !kept[shard.id].isTooNew {
            kept[shard.id].isTooNew = true
            environment.logger.error(
                "shard \(shard.id) needs a newer version of Laurel; upgrade this node: \(what)",
                metadata: ["shard": "\(shard.id)"])
            environment.logger.raise(
                Fault(.configuration, "The log has records of a newer version.", advice: "Upgrade this node."))
        }
        await shard.vacate()
    }
}
