import ControlPlane
import Leaderboards
import NodeCalls
import ShardModel
package import StoragePorts

/// A summary of a cluster, and its health.
package struct ClusterStatus {
    package let state: ClusterState
    package let logGroups: [LogCondition]
    package private(set) var shards: [ShardState]
    package let consumers: [ConsumerState]

    init(_ state: ClusterState, logGroups: [LogCondition]) {
        self.state = state
        self.logGroups = logGroups
        shards = state.shards
        consumers = state.consumers(of: logGroups)
    }

    mutating func update(_ numbers: [Int], from later: ClusterState) {
        for number in numbers { shards[number] = later.shard(shards[number].id) }
    }

    /// Pools that don't give their tenants isolation or failover. The cluster still counts as healthy.
    package var warnings: [String] {
        let pools = Set(state.dedications.all.map(\.pool)).subtracting([""])
        var warnings = pools.sorted().compactMap { pool -> String? in
            switch state.servingNodes(of: pool).count {
            case 0: "pool \(pool) has no node in service, so its tenants use the shared nodes"
            case 1: "pool \(pool) has one node, so its shards have no follower"
            default: nil
            }
        }
        if !state.takesShards(""), state.nodes.contains(where: { state.takesShards($0.member.pool) }) {
            warnings.append("no shared node is in service, so the dedicated nodes hold the shared shards")
        }
        return warnings
    }

    /// A division's new shards get their owners first, and their keys later.
    private func hasKeys(_ shard: ShardID) -> Bool {
        state.division.map { $0.modulus(of: Int(shard.number)) != nil } ?? true
    }

    /// Everything that needs attention. Moves in progress don't.
    package var problems: [String] {
        var problems: [String] = []
        if !state.knowsOrders {
            problems.append("the control database can't be read: drains, removals, pins and other orders aren't shown")
        }
        // Nodes without a share of the shards come and go with the load.
        for node in state.listed where node.member.state != .left || node.member.weight > 0 {
            let name = "node \(node.member.title)"
            switch node.member.state {
            case .alive: break
            case .left: problems.append("\(name) has left")
            case .suspect, .dead: problems.append("\(name) is \(node.member.state.rawValue)")
            }
            if case .failure(let error)? = node.report { problems.append("\(name) does not answer: \(error.text)") }
        }
        for (condition, what) in [
            (ShardState.Condition.unowned, "without an owner"), (.quarantined, "quarantined"), (.failed, "failing"),
        ] {
            let ids = shards.filter { $0.condition == condition && (condition != .unowned || hasKeys($0.id)) }
                .map(\.id.description)
            guard !ids.isEmpty else { continue }
            let more = ids.count > 8 ? " and more" : ""
            let are = ids.count == 1 ? "1 shard is" : "\(ids.count) shards are"
            problems.append("\(are) \(what): \(ids.prefix(8).joined(separator: ", "))\(more)")
        }
        for group in logGroups {
            if let problem = group.problem { problems.append("log \(group.name): \(problem)") }
            let behind: [String] = group.replicas.filter(\.isMissing).map(\.name)
            if !behind.isEmpty {
                let are = behind.count == 1 ? "1 replica is" : "\(behind.count) replicas are"
                problems.append("log \(group.name): \(are) behind or unreachable: \(behind.joined(separator: ", "))")
            }
            if let used = group.byteCount, let most = group.byteCountMax, used > most / 10 * 9 {
                problems.append("log \(group.name) is nearly full: \(used) of \(most) bytes")
            }
            if let problem = group.consumersProblem {
                problems.append("log \(group.name) isn't cut, since its consumers can't be listed: \(problem)")
            }
            if let used = group.byteCount, let most = group.byteCountMax, used >= most / 4 * 3 {
                for holder in consumers where holder.holdsCut && holder.log == group.name {
                    problems.append("log \(group.name) can't be cut: \(holder.consumer.debt)")
                }
            }
        }
        return problems
    }
}
