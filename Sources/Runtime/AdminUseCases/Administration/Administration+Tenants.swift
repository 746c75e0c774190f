package import ControlPlane
import Formats
import Tenancy
package import UseCases

extension Administration {
    /// - Parameter id: nil for a random one
    package func createTenant(id: TenantID? = nil, name: String, plan: PlanID = Plan.free.id, _ call: AdminCall)
        async throws -> Tenant
    {
        try call.administrator.check(.operate, in: nil)
        let id = id ?? newID()
        return try await carryOut(call) { now in
            _ = try await existingPlan(plan)
            return Tenant.create(name: name, plan: plan, id: id, at: now)
        }
    }

    /// Deleted tenants are included only on request. So a page may be shorter than its limit although there is a next
    /// one.
    package func tenants(
        withDeleted: Bool = false, after id: TenantID? = nil, limit: Int, _ call: AdminCall
    ) async throws -> AdminPage<Tenant> {
        try call.administrator.check(.operate, in: nil)
        let tenants = try await reading { try await store.tenants(after: id, limit: limit) }
        return AdminPage(tenants, limit: limit) { withDeleted || $0.status != .deleted }
    }

    package func tenant(_ id: TenantID, _ call: AdminCall) async throws -> Tenant {
        try call.administrator.check(.look, in: id)
        return try await reading { try await existingTenant(id, call) }
    }

    package func renameTenant(_ id: TenantID, to name: String, _ call: AdminCall) async throws -> Tenant {
        try await changeTenant(id, .own, call) { tenant in
            try tenant.edited("tenant.rename", detail: "name '\(tenant.name)' → '\(name)'") { $0.name = name }
        }
    }

    package func setPlan(of id: TenantID, to plan: PlanID, _ call: AdminCall) async throws -> Tenant {
        try await changeTenant(id, .operate, call) { tenant in
            _ = try await existingPlan(plan)
            return try tenant.edited("tenant.set_plan", detail: "plan \(tenant.plan) → \(plan)") { $0.plan = plan }
        }
    }

    package func setScripts(of id: TenantID, allowed: Bool, _ call: AdminCall) async throws -> Tenant {
        let action = allowed ? "tenant.allow_scripts" : "tenant.deny_scripts"
        return try await changeTenant(id, .operate, call) { try $0.edited(action) { $0.allowsScripts = allowed } }
    }

    package func deleteTenant(_ id: TenantID, _ call: AdminCall) async throws -> Tenant {
        try call.administrator.check(.own, in: id)
        let isByOwner = call.administrator != .operator
        if isByOwner { try await requireNoDebt(of: id) }
        let tenant = try await changeTenant(id, .own, call) { tenant in
            // Undoing the deletion would end the suspension.
            if isByOwner, tenant.status == .suspended { throw AdminProblem(.tenantSuspended, "Contact support first.") }
            return tenant.deleted(with: try await allProjects(of: id))
        }
        if isByOwner { await announceDeletion(of: tenant) }
        return tenant
    }

    private func changeTenant(
        _ id: TenantID, _ right: Right, _ call: AdminCall, _ decide: (Tenant) async throws -> Change<Tenant>
    ) async throws -> Tenant {
        try call.administrator.check(right, in: id)
        return try await carryOut(call) { _ in
            let tenant = try await existingTenant(id, call)
            try tenant.check(call.version)
            return try await decide(tenant)
        }
    }

    /// - Parameter tenant: nil for those of all
    func allProjects(of tenant: TenantID?) async throws -> [Project] {
        // The node's copy saves decoding every project's settings.
        if tenant == nil, let directory = hooks.directory {
            try await directory.refresh()
            return directory.customers.map(\.project).sorted { $0.id < $1.id }
        }
        return try await all(\.id) { try await store.projects(of: tenant, after: $0, limit: $1) }
    }
}
