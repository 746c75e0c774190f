package import ControlPlane
import Leaderboards
package import NodeCalls
import ShardModel
package import UseCases

/// Where the background jobs of a project, a tenant or the whole cluster run.
package struct JobAssignment: Sendable {
    /// Nil for the coordinator's jobs.
    package let tenant: TenantID?
    /// Nil also for a tenant's jobs.
    package let project: Project?
    package let shard: Int
    /// Nil while the shard has no owner.
    package let node: ClusterMember?
}

extension Administration {
    /// The first page begins with the tenant's own jobs or, without a tenant, the coordinator's.
    package func jobs(of tenant: TenantID?, after id: ProjectID?, limit: Int, _ call: AdminCall) async throws
        -> AdminPage<JobAssignment>
    {
        let state = try await visibleState(call)
        let layout = try inspection(call).layout
        let page = try await projects(of: tenant, after: id, limit: limit, call)
        let first: [Project?] = id == nil ? [nil] : []
        let items = (first + page.items.map(Optional.some)).map { project in
            let shard =
                project.map { JobShare.shard(of: $0.id.text, in: layout) } ?? tenant.map {
                    JobShare.shard(ofTenant: $0.text, in: layout)
                } ?? 0
            let owner = state.shard(ShardID(UInt16(shard))).owner?.node
            return JobAssignment(
                tenant: project?.tenant ?? tenant, project: project, shard: shard,
                node: owner.flatMap { try? state.node($0).member })
        }
        return AdminPage(items: items, next: page.next)
    }
}
