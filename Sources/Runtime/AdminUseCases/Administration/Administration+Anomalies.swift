package import ControlPlane
package import Tenancy
package import UseCases

extension Administration {
    /// The recent anomalies of one project, the newest first.
    package func anomalies(of id: ProjectID, limit: Int, _ call: AdminCall) async throws -> [FoundAnomaly] {
        try await hooks.anomalies(project(id, call).id, nil, limit)
    }

    /// The recent anomalies of all projects of a tenant, or of all tenants.
    package func anomalies(of tenant: TenantID?, limit: Int, _ call: AdminCall) async throws -> [FoundAnomaly] {
        try await hooks.anomalies(nil, scope(tenant, call), limit)
    }
}
