package import ControlPlane
import Leaderboards
package import NodeCalls
import Placement
import ShardModel

/// Where the background jobs of a project run.
package struct JobAssignment: Sendable {
    /// Nil for the coordinator's jobs.
    package let project: Project?
    package let shard: Int
    /// Nil while the shard has no owner.
    package let node: ClusterMember?
}

extension Administration {
    /// The first page of all tenants begins with the coordinator.
    package func jobs(of tenant: TenantID?, after id: ProjectID?, limit: Int, _ call: AdminCall) async throws
        -> AdminPage<JobAssignment>
    {
        let state = try await visibleState(call)
        let layout = try hooks.areNodesCurrent() ? inspection(call).layout : nil
        let page = try await projects(of: tenant, after: id, limit: limit, call)
        let coordinator: [Project?] = tenant == nil && id == nil ? [nil] : []
        let items = (coordinator + page.items.map(Optional.some)).map { project in
            let shard = project.map { JobShare.shard(of: $0.id.text, in: layout) } ?? 0
            let owner = state.shard(ShardID(UInt16(shard))).owner?.node
            return JobAssignment(project: project, shard: shard, node: owner.flatMap { try? state.node($0).member })
        }
        return AdminPage(items: items, next: page.next)
    }
}
