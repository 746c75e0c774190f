import AdminUseCases
import Admission
import ControlPlane
import Formats
import HTTPTypes
import Tenancy

extension AdminRoute {
    /// Each list has one page: the node remembers no more than that.
    static let anomalies: [AdminRoute] = [
        AdminRoute(.get, "projects/{project}/anomalies", [.limit]) { exchange in
            let project: ProjectID = try exchange.id("project")
            return AdminPage(
                items: try await exchange.administration.anomalies(of: project, limit: exchange.limit, exchange.call))
        },
        AdminRoute(.get, "anomalies", [.limit, .tenant], for: .members) { exchange in
            AdminPage(
                items: try await exchange.administration.anomalies(
                    of: exchange.tenant, limit: exchange.limit, exchange.call))
        },
    ]
}

extension FoundAnomaly: AdminDocument {
    var json: JSONValue {
        [
            "at": .time(time), "tenant": .string(tenant.text), "project": .string(project.text),
            "key": .optional(key?.text), "leaderboard": .optional(leaderboard), "kind": .string(anomaly.kind.rawValue),
            "explanation": .string(anomaly.explanation),
        ]
    }
}
