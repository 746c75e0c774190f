package import ControlPlane
import JSON
package import Leaderboards

extension Administration {
    /// The recent anomalies of one project, the newest first.
    package func anomalies(of id: ProjectID, limit: Int, _ call: AdminCall) async throws -> [AnomalyReport] {
        try await reading {
            try call.administrator.check(.look, in: try await existingProject(id, call).tenant)
            return await hooks.anomalies(id, nil, limit)
        }
    }

    /// The recent anomalies of all projects of a tenant, or of all tenants.
    package func anomalies(of tenant: TenantID?, limit: Int, _ call: AdminCall) async throws -> [AnomalyReport] {
        let tenant = try call.administrator.scope(tenant)
        return try await reading {
            if let tenant { _ = try await existingTenant(tenant, call) }
            return await hooks.anomalies(nil, tenant, limit)
        }
    }
}

/// Unusual behaviour of a project, a key or a leaderboard: a reason to look into it, not a proof of abuse.
package struct AnomalyReport: Sendable {
    package var time: Timestamp
    package var tenant: TenantID
    package var project: ProjectID
    /// Nil if it concerns the whole project.
    package var key: KeyID?
    /// Set if it concerns the scores of a leaderboard.
    package var leaderboard: String?
    /// Such as `request-surge`.
    package var kind: String
    /// A sentence with the numbers.
    package var explanation: String

    package init(
        time: Timestamp, tenant: TenantID, project: ProjectID, key: KeyID?, leaderboard: String? = nil, kind: String,
        explanation: String
    ) {
        self.time = time
        self.tenant = tenant
        self.project = project
        self.key = key
        self.leaderboard = leaderboard
        self.kind = kind
        self.explanation = explanation
    }
}
