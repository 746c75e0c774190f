import Placement
import CommitLogs
import HTTPConventions
import NodeCalls

/// A cluster at a glance, for people.
package struct ClusterOverview: Sendable {
    package struct Node: Sendable {
        package var number: UInt64
        package var name: String
        package var zone: String
        package var version: String
        package var state: String
        package var isDrained: Bool
        package var ownedCount: Int
        package var followedCount: Int
    }

    package struct Log: Sendable {
        package var name: String
        /// The part of its room that is full, if both are known.
        package var fill: Double?
        package var readers: [(name: String, waiting: UInt64?)]
    }

    package var nodes: [Node]
    package var logs: [Log]
    package var shardCount: Int
    package var problems: [String]
}

extension Administration {
    /// Nil on a standalone node.
    package func overview(_ call: AdminCall) async throws -> ClusterOverview? {
        let inspection = try inspection(call)
        guard inspection.clusterName != nil else { return nil }
        let state = try await state(call)
        let groups = await inspection.logGroups()
        return ClusterOverview(
            nodes: state.listed.map { state.overview(of: $0) }, logs: groups.map(ClusterOverview.Log.init),
            shardCount: state.shardCount, problems: ClusterStatus(state, logGroups: groups).problems)
    }

    /// Moves the shards of a node to others, so that it can be switched off, or lets it have shards again.
    package func setDrained(_ isDrained: Bool, node: UInt64, _ call: AdminCall) async throws {
        _ = try await order(call) { try isDrained ? $0.drain(node, $1) : $0.resume(node, $1) }
    }
}

extension ClusterState {
    fileprivate func overview(of node: NodeSight) -> ClusterOverview.Node {
        let shards = if case .success(let report)? = node.report { report.shards } else { [ShardSight]() }
        return ClusterOverview.Node(
            number: node.member.id.number, name: node.member.name.isEmpty ? node.member.title : node.member.name,
            zone: node.member.zone,
            version: node.member.version, state: node.member.state.rawValue, isDrained: isDrained(node),
            ownedCount: shards.count { $0.role == .owner }, followedCount: shards.count { $0.role == .follower })
    }
}

extension ClusterOverview.Log {
    fileprivate init(_ group: LogCondition) {
        name = group.name
        if let used = group.byteCount, let room = group.byteCountMax, room > 0 { fill = Double(used) / Double(room) }
        readers = group.consumers.map { ($0.name, $0.unacknowledgedCount.map { UInt64($0) }) }
    }
}
