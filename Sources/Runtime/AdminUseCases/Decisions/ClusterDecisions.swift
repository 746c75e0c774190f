import ClusterTopology
import ControlPlane
import Formats
package import Leaderboards
import NodeCalls
package import UseCases

/// Orders for a cluster, decided on its current state.
package struct ClusterDecision {
    var action: String
    var target: String
    var detail = ""
    /// The new orders.
    var orders: [ClusterOrder]
    /// Shards that nodes should check again.
    var released: [ShardID] = []

    /// The orders that placement will follow.
    func placement(in state: ClusterState) -> PlacementOrders {
        let changed = Set(orders.map(\.id))
        var placement = PlacementOrders(state.orders.filter { !changed.contains($0.id) } + orders)
        for order in orders where order.state == .preparing {
            placement.pins[order.shard!] = placement.preparing.removeValue(forKey: order.shard!)
        }
        return placement
    }
}

/// The author and the time of an order.
package struct Signature {
    var by: String
    var at: Timestamp
}

extension ClusterState {
    package func drain(_ number: UInt64, _ signature: Signature) throws(AdminProblem) -> ClusterDecision {
        let node = try node(number)
        guard !isRemoved(node) else { throw AdminProblem(.notPossible, "Node \(node.member.title) was removed.") }
        guard hasSubstitute(for: node) else {
            throw AdminProblem(.notPossible, "There is no other node that could take the shards.")
        }
        return ClusterDecision(
            action: "node.drain", target: "\(number)", orders: [order(.drain, node: number, .inForce, signature)])
    }

    package func resume(_ number: UInt64, _ signature: Signature) throws(AdminProblem) -> ClusterDecision {
        // A removed node may no longer be in the list.
        if !placement.removed.contains(NodeID(number)) { _ = try node(number) }
        return ClusterDecision(
            action: "node.resume", target: "\(number)",
            orders: [
                order(.drain, node: number, .lifted, signature), order(.removal, node: number, .lifted, signature),
            ])
    }

    package func remove(_ number: UInt64, force: Bool, _ signature: Signature) throws(AdminProblem) -> ClusterDecision {
        let node = try node(number)
        if !force {
            guard !node.member.isPresent else {
                throw AdminProblem(
                    .notPossible,
                    "Node \(node.member.title) is \(node.member.state.rawValue): stop it first. With force, it hands "
                        + "over all of its shards and gets none until it is resumed."
                )
            }
            let owned = shards(ownedBy: number)
            guard owned.isEmpty else {
                throw AdminProblem(
                    .notPossible,
                    "By their logs, node \(node.member.title) still owns \(owned.count) shards, beginning with "
                        + "\(owned[0].id). Other nodes will take them over soon. With force, the node is removed now, "
                        + "and its pins are lifted."
                )
            }
        }
        var orders = [
            order(.removal, node: number, .inForce, signature), order(.drain, node: number, .lifted, signature),
        ]
        for pin in self.orders where pin.kind == .pin && pin.node == number {
            orders.append(signature.lifting(pin))
        }
        return ClusterDecision(
            action: "node.remove", target: "\(number)", detail: force ? "by force" : "", orders: orders)
    }

    package func move(_ id: ShardID, to number: UInt64, _ signature: Signature) throws(AdminProblem) -> ClusterDecision
    {
        let shard = shard(id)
        if let reason = shard.quarantine {
            throw AdminProblem(.notPossible, "Shard \(id) is quarantined: \(reason).")
        }
        let target = try node(number)
        let title = target.member.title
        guard target.member.state == .alive, !isRemoved(target) else {
            let state = isRemoved(target) ? "removed" : target.member.state.rawValue
            throw AdminProblem(.notPossible, "Node \(title) is \(state).")
        }
        guard !isDrained(target), target.member.weight > 0 else {
            throw AdminProblem(
                .notPossible, "Node \(title) is drained or has no weight, so it takes no shards: resume it first.")
        }
        if let pool = pool(of: id), pool != target.member.pool {
            throw AdminProblem(
                .notPossible,
                "Shard \(id) belongs on \(pool.isEmpty ? "the shared nodes" : "the nodes of pool \(pool)"), and node \(title) "
                    + "isn't one of them. To change pools, move the tenant.")
        }
        guard case .success? = target.report else {
            throw AdminProblem(.notPossible, "Node \(title) does not answer.")
        }
        let sight = shard.views.first { $0.node == number }?.sight
        // A node must have the shard in memory before it becomes the owner.
        let isReady = sight.map { $0.role == .owner || $0.role == .follower && !$0.isBehind } ?? false
        var pin = ClusterOrder(
            .pin, of: cluster, shard: id, node: number, state: isReady ? .inForce : .preparing, by: signature.by,
            at: signature.at)
        // A pin that is in force stays so, even if the node is behind for a moment.
        if shard.pin?.state == .inForce, shard.pin?.node == number { pin.state = .inForce }
        return ClusterDecision(action: "shard.move", target: "\(id)", detail: "to node \(number)", orders: [pin])
    }

    package func unpin(_ id: ShardID, _ signature: Signature) -> ClusterDecision {
        ClusterDecision(
            action: "shard.unpin", target: "\(id)", orders: shard(id).pin.map { [signature.lifting($0)] } ?? [])
    }

    package func rebalance(_ signature: Signature) -> ClusterDecision {
        let pins = orders.filter { $0.kind == .pin }
        return ClusterDecision(
            action: "shard.rebalance", target: "\(pins.count) pins", orders: pins.map(signature.lifting))
    }

    package func quarantine(_ id: ShardID, reason: String, _ signature: Signature) -> ClusterDecision {
        let order = ClusterOrder(
            .quarantine, of: cluster, shard: id, reason: reason, by: signature.by, at: signature.at)
        return ClusterDecision(action: "shard.quarantine", target: "\(id)", detail: reason, orders: [order])
    }

    /// Also releases a quarantine that nodes have found necessary but not yet written down. Then there is no order to
    /// lift.
    package func release(_ id: ShardID, _ signature: Signature) -> ClusterDecision {
        ClusterDecision(
            action: "shard.release", target: "\(id)",
            detail: shard(id).quarantine.map { "was quarantined: \($0)" } ?? "",
            orders: order(.quarantine, of: id).map { [signature.lifting($0)] } ?? [], released: [id])
    }

    private func order(
        _ kind: ClusterOrder.Kind, node: UInt64, _ state: ClusterOrder.State, _ signature: Signature
    ) -> ClusterOrder {
        ClusterOrder(kind, of: cluster, node: node, state: state, by: signature.by, at: signature.at)
    }
}

extension Signature {
    func lifting(_ order: ClusterOrder) -> ClusterOrder {
        var lifted = order
        lifted.state = .lifted
        lifted.by = by
        lifted.at = at
        return lifted
    }
}
