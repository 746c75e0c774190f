import ControlPlane
import Formats
import Leaderboards
import UseCases

extension Tenant {
    static func create(name: String, plan: PlanID, id: TenantID, at now: Timestamp) -> Change<Tenant> {
        let tenant = Tenant(id: id, name: name, plan: plan, createdAt: now)
        return Change(
            "tenant.create", tenant, of: id, writes: [.insert(.tenant(tenant))],
            detail: "name '\(name)', plan \(plan)")
    }

    func edited(_ action: String, detail: String = "", _ edit: (inout Tenant) -> Void) throws -> Change<Tenant> {
        try checkNotDeleted()
        return changed(action, of: id, detail: detail, edit)
    }

    /// Deletes the tenant and its projects.
    func deleted(with projects: [Project]) -> Change<Tenant> {
        let live = projects.filter { !$0.isDeleted }
        var change = changed(
            "tenant.delete", of: id, detail: live.isEmpty ? "" : "with \(live.map(\.id.text).joined(separator: ", "))"
        ) { $0.status = .deleted }
        guard !change.writes.isEmpty else { return change }
        for var project in live {
            project.isDeleted = true
            change.writes.append(.replace(.project(project)))
        }
        return change
    }

    func checkNotDeleted() throws(AdminProblem) {
        if status == .deleted { throw AdminProblem(.tenantDeleted, "Tenant \(id) was deleted.") }
    }
}
