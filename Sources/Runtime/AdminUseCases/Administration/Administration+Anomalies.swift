package import ControlPlane
package import Tenancy
package import UseCases

extension Administration {
    /// The recent anomalies of one project, the newest first.
    package func anomalies(of id: ProjectID, limit: Int, _ call: AdminCall) async throws -> [FoundAnomaly] {
        try await reading {
            try call.administrator.check(.look, in: try await existingProject(id, call).tenant)
            return await hooks.anomalies(id, nil, limit)
        }
    }

    /// The recent anomalies of all projects of a tenant, or of all tenants.
    package func anomalies(of tenant: TenantID?, limit: Int, _ call: AdminCall) async throws -> [FoundAnomaly] {
        let tenant = try call.administrator.scope(tenant)
        return try await reading {
            if let tenant { _ = try await existingTenant(tenant, call) }
            return await hooks.anomalies(nil, tenant, limit)
        }
    }
}
