internal import ClusterTopology
internal import Leaderboards
import NodeCalls
internal import ShardModel

extension ShardKeeper {
    /// The shards that aren't where this node expects them to stay.
    ///
    /// - Parameter states: nil for a shard with a step under way
    func pendingPlacement(_ states: [ShardActor.Condition?], _ view: ClusterView, _ orders: PlacementOrders)
        -> [PendingWork]
    {
        if environment.table.layout.isDividing { return [PendingWork(failure: "the shards are being divided")] }
        if table.nodes.isEmpty { return [PendingWork(failure: "no node takes shards")] }
        return zip(shards, states).compactMap { shard, state in
            obstacle(to: shard.id, state, view, orders).map { PendingWork(shard: shard.id, $0) }
        }
    }

    private func obstacle(
        to id: ShardID, _ state: ShardActor.Condition?, _ view: ClusterView, _ orders: PlacementOrders
    ) -> String? {
        if let reason = kept[id].quarantine?.reason { return "it is quarantined: \(reason)" }
        guard let owner = owner(of: id), view.standing(of: owner) == .alive else { return "it has no owner" }
        if owner != table.owner(of: id) || orders.preparing[id] != nil { return "it is moving to another node" }
        guard let state, owner != me || state.role == .owner else { return "it is being loaded" }
        return nextStep(of: id, in: state, view) == .follow ? "it is being loaded" : nil
    }
}
