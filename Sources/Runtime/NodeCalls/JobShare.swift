import Leaderboards
package import ShardModel

/// The background jobs that one node runs. Each project and tenant has a *job shard*, whose owner runs its jobs, so
/// they are balanced, drained and taken over along with shards (docs/internals/control-plane.md).
///
/// Nodes can briefly disagree, so a job must be safe on two nodes at once.
package struct JobShare: Equatable, Sendable {
    package typealias Source = @Sendable () async -> JobShare

    /// Nil if shard 0 has all jobs, as on a standalone node.
    private let layout: ShardLayout?
    private let ownedShards: Set<Int>

    package static let all = JobShare(owning: [0], in: nil)
    package static let none = JobShare(owning: [], in: nil)

    package init(owning shards: Set<Int>, in layout: ShardLayout?) { (ownedShards, self.layout) = (shards, layout) }

    package static func shard(of project: String, in layout: ShardLayout?) -> Int {
        layout?.shard(of: LeaderboardKey(project: project, id: "")) ?? 0
    }

    /// One of the tenant's own shards, if it has any.
    package static func shard(ofTenant tenant: String, in layout: ShardLayout?) -> Int {
        guard let layout else { return 0 }
        let dedicated = layout.dedications.all.lazy.filter { $0.tenant == tenant }.flatMap(\.projects).min()
        return layout.shard(
            ofHash: ShardMap.hash(of: LeaderboardKey(project: tenant, id: "")), project: dedicated ?? "")
    }

    package func includes(tenant: String) -> Bool { ownedShards.contains(Self.shard(ofTenant: tenant, in: layout)) }
    package func includes(_ project: String) -> Bool { ownedShards.contains(Self.shard(of: project, in: layout)) }

    /// Whether the node also runs the jobs that exist once per cluster.
    package var isCoordinator: Bool { ownedShards.contains(0) }
    package var isSpread: Bool { layout != nil }
    package var isEmpty: Bool { isSpread ? ownedShards.isEmpty : !isCoordinator }
}
