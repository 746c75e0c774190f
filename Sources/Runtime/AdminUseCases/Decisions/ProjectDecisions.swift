import Admission
package import ControlPlane
import Formats
import Leaderboards
import UseCases

/// The request for a new project.
package struct NewProject: Sendable {
    /// Nil for a random one.
    package var id: ProjectID?
    package var name: String
    package var environment: Project.Environment

    package init(id: ProjectID? = nil, name: String, environment: Project.Environment = .live) {
        self.id = id
        self.name = name
        self.environment = environment
    }
}

extension Project {
    /// - Parameter existing: the tenant's projects; may be empty if the quota doesn't limit them
    static func create(
        _ new: NewProject, id: ProjectID, in tenant: Tenant, existing: [Project], quota: Quota, at now: Timestamp
    ) throws(AdminProblem) -> Change<Project> {
        try tenant.checkNotDeleted()
        let project = Project(
            id: id, tenant: tenant.id, name: new.name, environment: new.environment, createdAt: now)
        var writes: [ControlWrite] = [.insert(.project(project))]
        if let allowed = quota.projects {
            try checkRoom(existing.count { !$0.isDeleted }, below: allowed, "projects", plan: tenant.plan)
            // Replacing the tenant makes one of two simultaneous requests fail, so that they can't both take the last
            // place.
            writes.append(.replace(.tenant(tenant)))
        }
        return Change(
            "project.create", project, of: tenant.id, writes: writes,
            detail: "name '\(new.name)', environment \(new.environment.rawValue)")
    }

    func renamed(_ name: String) throws(AdminProblem) -> Change<Project> {
        try checkNotDeleted()
        return changed("project.rename", of: tenant, detail: "name '\(self.name)' → '\(name)'") { $0.name = name }
    }

    func deleted() -> Change<Project> { changed("project.delete", of: tenant) { $0.isDeleted = true } }

    /// Applies a merge patch to the settings. Throws all errors of the result together.
    func configured(by patch: JSONValue, quota: Quota, loginRanges: [AddressRange], at now: Timestamp) throws -> Change<
        Project
    > {
        try checkNotDeleted()
        let findings = Findings()
        let merged = settings.json.merged(with: settings.completing(patch))
        let reader = ProjectSettingsReader(quota: quota, findings: findings, loginRanges: loginRanges)
        var settings = reader.settings(merged, patch: patch)
        settings.steam?.checkChange(from: self.settings.steam, by: patch, findings)
        // They have requests of their own.
        settings.endpoints = self.settings.endpoints
        settings.historyChangedAt =
            settings.history == self.settings.history ? self.settings.historyChangedAt : now.milliseconds
        try findings.check()
        let detail = settings.differences(from: self.settings)
        return changed("project.configure", of: tenant, detail: detail) { $0.settings = settings }
    }

    func checkNotDeleted() throws(AdminProblem) {
        if isDeleted { throw AdminProblem(.projectDeleted, "Project \(id) was deleted.") }
    }
}

/// Throws `plan_limit` unless the plan allows one more.
func checkRoom(_ count: Int, below allowed: Int64, _ what: String, plan: PlanID) throws(AdminProblem) {
    guard Int64(count) >= allowed else { return }
    throw AdminProblem(.planLimit, "Plan \(plan) allows \(allowed) \(what), and there are already \(count).")
}
