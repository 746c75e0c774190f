import AdminUseCases
import ControlPlane
import Formats
import HTTPTypes
import UseCases

extension AdminRoute {
    static let pools: [AdminRoute] = [
        AdminRoute(.get, "tenants/{tenant}/pool", for: .operator) { exchange in
            try await exchange.administration.placement(of: exchange.id("tenant"), exchange.call)
        },
        AdminRoute(.put, "tenants/{tenant}/pool", for: .operator) { exchange in
            let (pool, dryRun) = try exchange.read { ($0.name("pool", required: true) ?? "", $0.flag("dry_run")) }
            return try await exchange.administration.move(
                exchange.id("tenant"), toPool: pool == "none" ? "" : pool, dryRun: dryRun, exchange.call)
        },
    ]
}

extension TenantPlacement: AdminDocument {
    var json: JSONValue {
        [
            "tenant": .string(tenant.text), "pool": .string(pool.isEmpty ? "none" : pool),
            "shards": .array(shards.map { .integer($0) }), "arrived": .integer(arrivedCount),
            "shared_projects": .array(sharedProjects.map { .string($0) }), "done": .boolean(isDone),
        ]
    }
}
