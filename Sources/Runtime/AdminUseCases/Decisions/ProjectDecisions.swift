import Admission
import ControlPlane
import Formats
import Leaderboards
import UseCases

extension Project {
    /// - Parameter existing: the tenant's projects; may be empty if the quota doesn't limit them
    static func create(
        _ project: Project, in tenant: Tenant, existing: [Project], quota: Quota
    ) throws(AdminProblem) -> Change<Project> {
        try tenant.checkNotDeleted()
        var writes: [ControlWrite] = [.insert(.project(project))]
        if let allowed = quota.projects {
            try checkRoom(existing.count { !$0.isDeleted }, below: allowed, "projects", plan: tenant.plan)
            // Replacing the tenant makes one of two simultaneous requests fail, so that they can't both take the last
            // place.
            writes.append(.replace(.tenant(tenant)))
        }
        return Change(
            "project.create", project, of: tenant.id, writes: writes,
            detail: "name '\(project.name)', environment \(project.environment.rawValue)")
    }

    func renamed(_ name: String) throws(AdminProblem) -> Change<Project> {
        try checkNotDeleted()
        return changed("project.rename", of: tenant, detail: "name '\(self.name)' → '\(name)'") { $0.name = name }
    }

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
        settings.checkLoginAddresses(addedTo: self.settings, allowing: loginRanges, findings)
        // They have requests of their own.
        settings.endpoints = self.settings.endpoints
        settings.historyChangedAt =
            settings.history == self.settings.history ? self.settings.historyChangedAt : now.milliseconds
        settings.usesAnonymity = self.settings.usesAnonymity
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
