import AdminUseCases
import ClusterTopology
import ControlPlane
import Formats
import HTTPTypes
import NodeCalls

extension AdminRoute {
    static let jobs: [AdminRoute] = [
        AdminRoute(.get, "cluster/jobs", [.limit, .cursor, .tenant]) { exchange in
            try await exchange.administration.jobs(
                of: exchange.tenant, after: exchange.after(), limit: exchange.limit, exchange.call)
        }
    ]
}

extension JobAssignment: AdminDocument {
    var json: JSONValue {
        let name: String? = node.flatMap { $0.name.isEmpty ? nil : $0.name }
        let kind = project != nil ? "project" : tenant != nil ? "tenant" : "coordinator"
        return [
            "jobs": .string(kind), "project": .optional(project?.id.text),
            "tenant": .optional(tenant?.text), "shard": .integer(shard), "node": .node(node?.id.number),
            "node_name": .optional(name),
        ]
    }
}
