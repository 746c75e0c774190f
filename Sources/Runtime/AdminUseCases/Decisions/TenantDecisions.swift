package import ControlPlane
import Formats
import Leaderboards
import UseCases

/// The request for a new tenant.
package struct NewTenant: Sendable {
    /// Nil for a random one.
    package var id: TenantID?
    package var name: String
    package var plan: PlanID

    package init(id: TenantID? = nil, name: String, plan: PlanID = Plan.free.id) {
        self.id = id
        self.name = name
        self.plan = plan
    }
}

extension Tenant {
    static func create(_ new: NewTenant, id: TenantID, at now: Timestamp) -> Change<Tenant> {
        let tenant = Tenant(id: id, name: new.name, plan: new.plan, createdAt: now)
        return Change(
            "tenant.create", tenant, of: id, writes: [.insert(.tenant(tenant))],
            detail: "name '\(new.name)', plan \(new.plan)")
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
