import Leaderboards
package import ShardModel

/// The background jobs that one node runs. Each project has a *job shard*, whose owner runs its jobs, so they are
/// balanced, drained and taken over along with shards (decision 0095).
///
/// Nodes can briefly disagree, so a job must be safe on two nodes at once.
package struct JobShare: Equatable, Sendable {
    package typealias Source = @Sendable () async -> JobShare

    /// Nil if shard 0 has all jobs: on a standalone node, and beside older nodes, which assume that.
    private let layout: ShardLayout?
    private let ownedShards: Set<Int>

    package static let all = JobShare(owning: [0], in: nil)

    package init(owning shards: Set<Int>, in layout: ShardLayout?) { (ownedShards, self.layout) = (shards, layout) }

    package static func shard(of project: String, in layout: ShardLayout?) -> Int {
        layout?.shard(of: LeaderboardKey(project: project, id: "")) ?? 0
    }

    package func includes(_ project: String) -> Bool { ownedShards.contains(Self.shard(of: project, in: layout)) }

    /// Whether the node also runs the jobs that exist once per cluster.
    package var isCoordinator: Bool { ownedShards.contains(0) }
    package var isSpread: Bool { layout != nil }
    package var isEmpty: Bool { isSpread ? ownedShards.isEmpty : !isCoordinator }
}
