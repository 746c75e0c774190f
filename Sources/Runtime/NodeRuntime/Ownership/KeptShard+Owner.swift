internal import ClusterTopology
internal import Leaderboards
internal import ShardModel

// The owner of a shard, from the log and from gossip. Gossip steers requests and placement, but never enters `watch`,
// which decides about claims.
extension KeptShard {
    /// Gossip's note, if it is ahead of what this node has seen in the log.
    var newerHint: ShardNote? {
        guard let hint, let last = watch.last else { return hint }
        return (hint.point.epoch, hint.point.number) > (last.epoch, last.number) ? hint : nil
    }

    /// The node that has the shard, or was handed it.
    var owner: NodeID? { newerHint?.owner ?? watch.last.flatMap { $0.isRelease ? $0.heir : $0.node } }

    /// Whether a living node has said that it owns the shard. If not, the log is surveyed for its next owner.
    func isSettled(_ standing: (NodeID) -> Standing) -> Bool {
        guard let owner, standing(owner) == .alive else { return false }
        guard newerHint == nil, let last = watch.last else { return true }
        return !last.isRelease && (last.epoch == announcedEpoch || last.epoch == hint?.point.epoch)
    }

    /// Whether the owner has committed a record that the watch passed without seeing it, as a damaged replica can cause.
    func hasMissed(_ rumour: ShardNote?, before next: LogPosition) -> Bool {
        guard isSelected, let point = rumour?.point else { return false }
        return point.position < next && point.number > watch.last?.number ?? 0
    }
}
