import Charges
import ControlPlane
import JSON
import UseCases

extension OpenDesk {
    func plan(of project: ProjectID) async throws -> (plan: Plan, use: [String: Int64]) {
        let limits = try await ask { try await $0.limits(of: project, call) }
        return (limits.plan, limits.use)
    }

    func quota(of project: Project) async throws -> Quota {
        try await ask { try await $0.quota(of: project.tenant, call) }
    }

    func account(of tenant: TenantID, in month: Month) async throws -> Account {
        try await ask { try await $0.account(of: tenant, in: month, call) }
    }

    func statements(of tenant: TenantID) async throws -> [Statement] {
        try await ask { try await $0.statements(of: tenant, call) }
    }

    func setBudgets(_ budgets: [MonthlyBudget], of tenant: TenantID) async throws {
        try await ask { try await $0.setBudgets(budgets, of: tenant, call) }
    }

    func setStopsAtLimits(_ stops: Bool, of project: ProjectID) async throws {
        _ = try await ask { try await $0.configureProject(project, by: ["stop_at_limits": .boolean(stops)], call) }
    }
}
