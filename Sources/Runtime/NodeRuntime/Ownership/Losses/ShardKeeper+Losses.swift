internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardModel
internal import StoragePorts

// Records that operators have given up (`AcceptedLoss`). Before a node does anything else with such a shard, it forgets
// its memory, the newest record that it has seen in the log, and how far it has watched the log group, which may reuse
// positions.
extension ShardKeeper {
    /// Takes over the losses that operators have accepted.
    func note(_ losses: [ShardID: AcceptedLosses]) {
        for (id, accepted) in losses where shard(id) != nil && accepted != kept[id].losses {
            kept[id].losses = accepted
            kept[id].remembersLoss = true
            // A node that hears late of the loss may not have known the quarantine before it. It starts again like the
            // others.
            if kept[id].quarantine == nil {
                kept[id].quarantine = Quarantine(reason: "records were given up", isOrdered: true, isLifted: true)
            }
            // Nor may one that found the damage itself ever see the order for it, which ended with the acceptance.
            endQuarantine(of: [id])
        }
    }

    /// Gossip's note about a shard, unless that record was given up.
    func rumour(of id: ShardID, in view: ClusterView) -> ShardNote? {
        guard let note = view.notes[id] else { return nil }
        return kept[id].losses.voids(number: note.point.number, epoch: note.point.epoch) ? nil : note
    }

    /// Takes a step towards forgetting everything about a shard.
    func forget(_ shard: ShardActor) async {
        let id = shard.id
        guard await shard.dropWithoutRelease() else { return }
        let place = group(of: id)
        cluster.logs[place].forget(id)
        kept[id].watch = ShardWatch(terms: cluster.terms, at: now, spread: spread)
        kept[id].doubtedSince = nil
        kept[id].seenBefore = nil
        kept[id].hint = nil
        kept[id].surveysFrom = .start
        kept[id].remembersLoss = false
        let number = kept[id].losses.all.max { $0.epoch < $1.epoch }?.number ?? 0
        environment.logger.critical(
            "an operator accepted the loss of shard \(id)'s records after \(number)", metadata: ["shard": "\(id)"])
        rewatch[place].yield()
    }
}

extension ShardActor {
    /// Drops the shard from memory without writing anything. True when nothing is left.
    func dropWithoutRelease() async -> Bool {
        switch role {
        case .vacant: return true
        case .follower:
            await vacate()
            return role == .vacant
        case .owner:
            // This node was away for long: it heard neither of the quarantine nor of the new owner. It must not append
            // a release after a record that was given up.
            if state.failure != nil { return false }
            failShard(.corrupted("this node has records that were since declared lost: restart it"))
            return false
        }
    }
}
