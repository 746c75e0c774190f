package import ControlPlane
import Formats
import Leaderboards
package import UseCases

extension Administration {
    /// Creates a live project and its test twin in one transaction, each with a publishable key. Returns the live one.
    package func createGame(
        named name: String, withTwin: Bool, in tenant: TenantID, _ call: AdminCall
    ) async throws -> Project {
        try call.administrator.check(.manage, in: tenant)
        let id: ProjectID = newID()
        return try await carryOut(call) { now in
            let owner = try await existingTenant(tenant, call)
            var settings = ProjectSettings.initial
            settings.corsOrigins = ["http://localhost:*", "http://127.0.0.1:*"]
            let live = Project(id: id, tenant: tenant, name: name, settings: settings, createdAt: now)
            var twin = live
            (twin.id, twin.environment) = (ProjectID(unchecked: "\(id)-test"), .test)
            let projects = withTwin ? [live, twin] : [live]
            try await checkRoom(for: projects, in: owner)
            let keys = projects.map(firstKey)
            var writes: [ControlWrite] = projects.map { .insert(.project($0)) }
            writes += keys.map { .insert(.key($0)) }
            // Replacing the tenant makes one of two simultaneous requests check again.
            writes.append(.replace(.tenant(owner)))
            let created = keys.map { "\($0.project) with publishable key \($0.id)" }.joined(separator: ", ")
            return Change("project.create", live, of: tenant, writes: writes, detail: "name '\(name)', \(created)")
        }
    }

    private func checkRoom(for projects: [Project], in tenant: Tenant) async throws {
        try tenant.checkNotDeleted()
        let existing = try await allProjects(of: tenant.id).filter { !$0.isDeleted }
        if existing.contains(where: { $0.name == projects[0].name }) {
            throw AdminProblem(.exists, "You already have a game with this name.")
        }
        let plan = try await existingPlan(tenant.plan)
        if let allowed = plan.quota.projects, existing.count + projects.count > allowed {
            throw AdminProblem(
                .planLimit,
                "The \(plan.name) plan has a project limit of \(allowed). "
                    + "You have \(existing.count), and this game needs \(projects.count).")
        }
        if plan.quota.keys == 0 { throw AdminProblem(.planLimit, "The \(plan.name) plan allows no keys.") }
    }

    private func firstKey(of project: Project) -> KeyRecord {
        let grant = KeyGrant(scopes: .publishable)
        let material = newMaterial(project.environment, grant)
        return KeyRecord(
            id: material.id, project: project.id, name: "game", digest: material.digest, hint: material.key.hint,
            grant: grant, createdAt: project.createdAt)
    }
}
