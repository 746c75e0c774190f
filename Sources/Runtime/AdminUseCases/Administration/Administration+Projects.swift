package import Admission
package import ControlPlane
package import Formats
import NodeCalls
package import UseCases

extension Administration {
    /// - Parameter chosen: nil for a random id
    package func createProject(
        id chosen: ProjectID? = nil, name: String, environment: Project.Environment = .live, in tenant: TenantID,
        _ call: AdminCall
    ) async throws -> Project {
        try call.administrator.check(.manage, in: tenant)
        let id = chosen ?? newID()
        return try await carryOut(call) { now in
            let owner = try await existingTenant(tenant, call)
            let quota = try await existingPlan(owner.plan).quota
            let change = try Project.create(
                Project(
                    id: id, tenant: tenant, name: name, environment: environment, settings: .initial, createdAt: now),
                in: owner,
                existing: quota.projects == nil ? [] : try await allProjects(of: tenant), quota: quota)
            if chosen != nil, call.administrator != .operator {
                try await checkNotReserved(id, in: tenant)
                try await checkNoDataRemains(under: id)
            }
            return change
        }
    }

    /// A member must not take over the service's demo, or pose as the test project of another tenant's game.
    private func checkNotReserved(_ id: ProjectID, in tenant: TenantID) async throws {
        let reserved = AdminProblem(.exists, "The project id \(id) is reserved.")
        if id.text == "demo" { throw reserved }
        guard id.text.hasSuffix("-test"), let live = ProjectID(id.text.dropLast(5)) else { return }
        if let owner = try await store.project(live)?.tenant, owner != tenant { throw reserved }
    }

    /// A failover of the control database can lose a project's record. Only the operator knows whose data is left.
    private func checkNoDataRemains(under id: ProjectID) async throws {
        guard try await store.project(id) == nil else { return }
        do {
            if try await hooks.isInShards(id) { throw AdminProblem(.exists, "The project id \(id) is taken.") }
        } catch let error as ServiceError {
            throw AdminProblem(.unavailable, "Can't check whether the project id is free: \(error.text)", retryAfter: 1)
        }
    }

    /// The projects of one tenant or of all. Deleted ones are included only on request.
    package func projects(
        of tenant: TenantID?, withDeleted: Bool = false, after id: ProjectID? = nil, limit: Int, _ call: AdminCall
    ) async throws -> AdminPage<Project> {
        let tenant = try await scope(tenant, call)
        let projects = try await reading { try await store.projects(of: tenant, after: id, limit: limit) }
        return AdminPage(projects, limit: limit) { withDeleted || !$0.isDeleted }
    }

    package func project(_ id: ProjectID, _ call: AdminCall) async throws -> Project {
        try await reading {
            let project = try await existingProject(id, call)
            try call.administrator.check(.look, in: project.tenant)
            return project
        }
    }

    package func renameProject(_ id: ProjectID, to name: String, _ call: AdminCall) async throws -> Project {
        try await changeProject(id, .manage, call) { project in try project.renamed(name) }
    }

    package func deleteProject(_ id: ProjectID, _ call: AdminCall) async throws -> Project {
        try await changeProject(id, .manage, call) {
            $0.changed("project.delete", of: $0.tenant) { $0.isDeleted = true }
        }
    }

    /// Applies a merge patch (RFC 7396) to the settings.
    package func configureProject(_ id: ProjectID, by patch: JSONValue, _ call: AdminCall) async throws -> Project {
        try await changeProject(id, .configure, call) { project in
            let tenant = try await existingTenant(project.tenant, call)
            let quota = try await existingPlan(tenant.plan).quota
            let change = try project.configured(by: patch, quota: quota, loginRanges: hooks.loginRanges, at: clock())
            if patch["public_boards"] != nil { try await checkSlugs(of: change.record) }
            return change
        }
    }

    /// Throws if another project has one of a project's public addresses.
    private func checkSlugs(of project: Project) async throws {
        let wanted = project.settings.publicBoards.map(\.slug)
        for other in try await allProjects(of: nil) where other.id != project.id && !other.isDeleted {
            for slug in other.settings.publicBoards.map(\.slug) {
                guard let index = wanted.firstIndex(of: slug) else { continue }
                throw AdminProblem(field: "public_boards[\(index)].slug", "Another project has the address /b/\(slug).")
            }
        }
    }

    /// The limits of a project: its plan and its rates, and how much of them it uses.
    package func limits(of id: ProjectID, _ call: AdminCall) async throws -> ProjectLimits {
        try await reading {
            let project = try await project(id, call)
            var plan = try await existingPlan(try await existingTenant(project.tenant, call).plan)
            let now = clock()
            plan.quota = hooks.grace.applied(to: plan.quota, of: project, at: now)
            var use = try await currentUse(of: id)
            use["history_bytes"] = await hooks.historyBytes(id)
            use["keys"] = Int64(try await allKeys(of: id).count { $0.isValid(at: now) && $0.replacedBy == nil })
            use["projects"] = Int64(try await allProjects(of: project.tenant).count { !$0.isDeleted })
            return ProjectLimits(project: project, plan: plan, use: use)
        }
    }

    /// The settings of a project's request filter, and what it has found.
    package func filter(of id: ProjectID, _ call: AdminCall) async throws -> FilterReport {
        try await FilterReport(project: project(id, call), counts: hooks.filtered(id))
    }

    func changeProject(
        _ id: ProjectID, _ right: Right, _ call: AdminCall, _ decide: (Project) async throws -> Change<Project>
    ) async throws -> Project {
        try await carryOut(call) { _ in
            let project = try await existingProject(id, call)
            try call.administrator.check(right, in: project.tenant)
            try project.check(call.version)
            return try await decide(project)
        }
    }
}

package struct ProjectLimits: Sendable {
    package var project: Project
    package var plan: Plan
    /// By metric.
    package var use: [String: Int64]
}

package struct FilterReport: Sendable {
    package var project: Project
    /// Rules that found nothing may be missing.
    package var counts: [FilterRule: FilterCounts]
}
