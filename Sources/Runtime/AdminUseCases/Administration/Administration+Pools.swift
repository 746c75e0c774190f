import ClusterTopology
package import ControlPlane
import Formats
import Leaderboards
import NodeCalls
import ShardModel
package import UseCases

/// Where a tenant's data is, and where it should be.
package struct TenantPlacement: Sendable {
    package let tenant: TenantID
    /// Empty for the shared nodes.
    package let pool: String
    /// The shards that only this tenant uses.
    package let shards: [Int]
    /// How many of them serve from a node of the pool.
    package let arrivedCount: Int
    /// Projects in shared shards, which no move covers yet.
    package let sharedProjects: [String]

    package var isDone: Bool { arrivedCount == shards.count && (pool.isEmpty || sharedProjects.isEmpty) }

    init(of tenant: TenantID, projects: [String], _ layout: ShardLayout, _ state: ClusterState) {
        let dedications = layout.dedications
        let own = dedications.indices(of: tenant)
        let pool = own.last.map { dedications.all[$0].pool } ?? ""
        let nodes = Set(state.nodes.filter { $0.member.pool == pool }.map(\.member.id.number))
        (self.tenant, self.pool) = (tenant, pool)
        shards = (0..<layout.shardCount).filter { own.contains(dedications.position(of: $0).section - 1) }
        arrivedCount = shards.count { number in
            layout.modulus(of: number) != nil
                && state.shard(ShardID(UInt16(number))).owner.map { nodes.contains($0.node) } == true
        }
        sharedProjects = projects.filter { dedications.section(of: $0) == 0 }
    }
}

extension Administration {
    /// The tenants that were moved to each pool, sorted.
    package func tenantsByPool(_ call: AdminCall) throws -> [String: [String]] {
        let moved = try inspection(call).layout.dedications.all.filter { !$0.pool.isEmpty }
        return Dictionary(grouping: moved, by: \.pool).mapValues { Set($0.map(\.tenant)).sorted() }
    }

    package func placement(of tenant: TenantID, _ call: AdminCall) async throws -> TenantPlacement {
        let projects = try await projectIDs(of: tenant, call)
        let state = try await state(call)
        return TenantPlacement(of: tenant, projects: projects, try await inspection(call).newestLayout(), state)
    }

    /// Orders a tenant's move, unless that has happened. Returns how far it is.
    ///
    /// - Parameter pool: empty for the shared nodes
    package func move(_ tenant: TenantID, toPool pool: String, dryRun: Bool, _ call: AdminCall) async throws
        -> TenantPlacement
    {
        let projects = try await projectIDs(of: tenant, call)
        let state = try await state(call)
        let inspection = try inspection(call)
        let current = await inspection.newestLayout()
        let before = TenantPlacement(of: tenant, projects: projects, current, state)
        let needsShards = !pool.isEmpty && (before.shards.isEmpty || !before.sharedProjects.isEmpty)
        if before.pool == pool, !needsShards || current.isDividing { return before }
        try current.checkAtRest()
        try state.checkReady(forMoveTo: pool)

        var all = current.dedications.all
        for index in current.dedications.indices(of: tenant) { all[index].pool = pool }
        if needsShards {
            try current.checkRoom(for: current.shardCount + current.to)
            all.append(
                .init(tenant: tenant.text, pool: pool, modulus: current.to, projects: Set(before.sharedProjects)))
        }
        let dedications = try current.dedications.next(all)
        let layout =
            needsShards
            ? ShardLayout(from: current.to, to: current.to, dedications)! : ShardLayout(current.to, dedications)
        if !dryRun {
            try await askingNode { try await inspection.divide(layout) }
            try await audit(
                call, "tenant.move", tenant.text, tenant: tenant,
                detail: pool.isEmpty ? "to the shared nodes" : "to pool \(pool)")
        }
        return TenantPlacement(of: tenant, projects: projects, layout, state)
    }

    /// Assigns new projects to their tenant's own shards, if it has any, before anyone can write to them.
    func placeProjects(insertedBy writes: [ControlWrite]) async throws {
        var projects: [Project] = []
        for case .insert(.project(let project)) in writes { projects.append(project) }
        guard !projects.isEmpty, let cluster = hooks.cluster else { return }
        let layout = await cluster.newestLayout()
        var (all, isNeeded) = (layout.dedications.all, false)
        for project in projects {
            let section = layout.dedications.section(of: project.id.text)
            if section > 0, all[section - 1].tenant != project.tenant.text {
                throw AdminProblem(.exists, "The project id \(project.id) is taken.")
            }
            guard let last = layout.dedications.indices(of: project.tenant).last else { continue }
            // The insertion will fail, and the existing project must stay where its data is.
            guard try await reading({ try await store.project(project.id) }) == nil else { return }
            if section == 0 { all[last].projects.insert(project.id.text) }
            // Also if it is listed, because an earlier attempt may not have reached every shard.
            isNeeded = true
        }
        guard isNeeded else { return }
        guard !layout.isDividing else {
            throw AdminProblem(
                .unavailable, "Data is moving between shards. Create the project when that is done.", retryAfter: 10)
        }
        let revised = ShardLayout(layout.to, try layout.dedications.next(all))
        try await askingNode { try await cluster.divide(revised) }
    }

    /// Includes deleted projects, which can be undeleted.
    private func projectIDs(of tenant: TenantID, _ call: AdminCall) async throws -> [String] {
        try await reading {
            _ = try await existingTenant(tenant, call)
            return try await allProjects(of: tenant).map(\.id.text)
        }
    }
}

extension Dedications {
    fileprivate func indices(of tenant: TenantID) -> [Int] { all.indices.filter { all[$0].tenant == tenant.text } }

    fileprivate func next(_ all: [Dedication]) throws(AdminProblem) -> Dedications {
        if let next = revised(to: all) { return next }
        throw AdminProblem(
            .notPossible,
            "Dedicated tenants are limited to \(Self.projectCountMax) projects and \(Self.revisionMax) changes in total."
        )
    }
}

extension ClusterState {
    fileprivate func checkReady(forMoveTo pool: String) throws(AdminProblem) {
        guard takesShards(pool) else {
            throw AdminProblem(
                .notPossible,
                "No node that takes shards has the setting cluster-pool: \(pool.isEmpty ? "none" : pool). Start or resume one first."
            )
        }
        try checkNoQuarantine()
    }
}
