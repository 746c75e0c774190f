package import ClusterTopology
package import ControlPlane
import Formats
package import Leaderboards
package import NodeCalls
package import ShardModel
package import UseCases

/// The state of a cluster at one moment: the reports of its nodes, and the orders.
package struct ClusterState: Sendable {
    package var cluster: String
    var shardCount: Int
    /// Sorted by number.
    package var nodes: [NodeSight]
    package var orders: [ClusterOrder]
    /// Nil unless the shards are being divided.
    package var division: ShardLayout?
    var dedications = Dedications.none
    /// False if the control database can't be read. Then `orders` is empty.
    package var knowsOrders = true

    /// The orders that placement follows.
    var placement: PlacementOrders { PlacementOrders(orders) }

    package func node(_ number: UInt64) throws(AdminProblem) -> NodeSight {
        guard let node = nodes.first(where: { $0.member.id.number == number }) else {
            throw AdminProblem(.unknownNode, "There is no node \(number).")
        }
        return node
    }

    package func isDrained(_ node: NodeSight) -> Bool { placement.drained.contains(node.member.id) }
    package func isRemoved(_ node: NodeSight) -> Bool { placement.removed.contains(node.member.id) }

    /// The nodes of a pool that take shards.
    func servingNodes(of pool: String) -> [NodeSight] {
        nodes.filter {
            $0.member.pool == pool && $0.member.isPresent && $0.member.weight > 0 && !isDrained($0) && !isRemoved($0)
        }
    }

    func takesShards(_ pool: String) -> Bool { !servingNodes(of: pool).isEmpty }

    /// Whether any other node could take the node's shards.
    package func hasSubstitute(for node: NodeSight) -> Bool {
        nodes.contains { other in
            other.member.id != node.member.id && other.member.state == .alive && other.member.weight > 0
                && !isDrained(other) && !isRemoved(other)
        }
    }

    /// Whether draining the node would send its shards to another pool.
    package func isLastOfPool(_ node: NodeSight) -> Bool {
        servingNodes(of: node.member.pool).map(\.member.id) == [node.member.id]
    }

    /// The pool to which placement confines a shard. Nil if any node may take it.
    func pool(of shard: ShardID) -> String? {
        let section = dedications.position(of: Int(shard.number)).section
        return [section == 0 ? "" : dedications.all[section - 1].pool, ""].first(where: takesShards)
    }

    /// The nodes to list: a removed one only while it is present.
    package var listed: [NodeSight] { nodes.filter { !isRemoved($0) || $0.member.isPresent } }

    package func order(_ kind: ClusterOrder.Kind, of shard: ShardID) -> ClusterOrder? {
        orders.first { $0.kind == kind && $0.shard == shard }
    }

    var haveAllAnswered: Bool { !nodes.contains { if case .failure? = $0.report { true } else { false } } }

    package var shards: [ShardState] { (0..<shardCount).map { shard(ShardID(UInt16($0))) } }

    package func shard(_ id: ShardID) -> ShardState {
        var state = ShardState(id: id)
        for node in nodes {
            guard case .success(let report)? = node.report,
                let sight = report.shards.first(where: { $0.shard == id })
            else { continue }
            state.views.append((node.member.id.number, sight))
        }
        state.pin = order(.pin, of: id)
        state.quarantine =
            order(.quarantine, of: id)?.reason ?? state.views.lazy.compactMap(\.sight.log.quarantine).first
        return state
    }

    /// The shards that this node owns, by its own report or by the log of another node.
    package func shards(ownedBy node: UInt64) -> [ShardState] {
        shards.filter { shard in
            shard.owner?.node == node || shard.owner == nil && shard.views.contains { $0.sight.log.owner == node }
        }
    }
}

/// A shard, as the nodes see it.
package struct ShardState: Sendable {
    package var id: ShardID
    package var views: [(node: UInt64, sight: ShardSight)] = []
    package var pin: ClusterOrder?
    /// Why it is quarantined; nil if it isn't.
    package var quarantine: String?

    /// The owner. If two nodes claim to be, the one with the newer epoch.
    package var owner: (node: UInt64, sight: ShardSight)? {
        views.filter { $0.sight.role == .owner }.max { $0.sight.epoch < $1.sight.epoch }
    }

    package var followers: [(node: UInt64, sight: ShardSight)] { views.filter { $0.sight.role == .follower } }

    /// The node that should own the shard, according to its owner or else any other node.
    package var target: UInt64? { (owner ?? views.first)?.sight.log.target }

    /// How many records a follower hasn't applied. The owner reported at another moment, so the follower may be ahead.
    package func lag(of follower: ShardSight) -> UInt64 {
        let newest = max(owner?.sight.number ?? 0, follower.log.number)
        return newest > follower.number ? newest - follower.number : 0
    }

    package enum Condition: String {
        case owned, preparing, moving, unowned, quarantined, failed
    }

    package var condition: Condition {
        if quarantine != nil { return .quarantined }
        guard let owner else { return .unowned }
        if owner.sight.problem != nil { return .failed }
        if let target, target != owner.node { return .moving }
        return pin?.state == .preparing ? .preparing : .owned
    }
}

extension PlacementOrders {
    package init(_ orders: [ClusterOrder]) {
        self.init()
        for order in orders {
            switch (order.kind, order.state) {
            case (_, .lifted), (.quarantine, _), (.loss, _): break
            case (.pin, .preparing): preparing[order.shard!] = NodeID(order.node!)
            case (.pin, .inForce): pins[order.shard!] = NodeID(order.node!)
            case (.drain, _): drained.insert(NodeID(order.node!))
            case (.removal, _): removed.insert(NodeID(order.node!))
            }
        }
    }
}
