import AdminUseCases
import ControlPlane
import HTTPTypes
import UseCases

extension AdminRoute {
    static let tenants: [AdminRoute] = [
        AdminRoute(.get, "tenants", [.limit, .cursor, .all]) { exchange in
            try await exchange.administration.tenants(
                withDeleted: exchange.withAll, after: exchange.after(), limit: exchange.limit, exchange.call)
        },
        AdminRoute(.post, "tenants") { exchange in
            let (id, name, plan) = try exchange.read { body in
                (body.id("id") as TenantID?, body.name("name", required: true) ?? "", body.id("plan") ?? Plan.free.id)
            }
            let tenant = try await exchange.administration.createTenant(id: id, name: name, plan: plan, exchange.call)
            return AdminAnswer.created(tenant.json, version: tenant.version, at: "tenants/\(tenant.id)")
        },
        AdminRoute(.get, "tenants/{tenant}") { exchange in
            try await exchange.administration.tenant(exchange.id("tenant"), exchange.call)
        },
        AdminRoute(.patch, "tenants/{tenant}") { exchange in
            let name = try exchange.read { $0.name("name", required: true) ?? "" }
            return try await exchange.administration.renameTenant(exchange.id("tenant"), to: name, exchange.call)
        },
        AdminRoute(.put, "tenants/{tenant}/plan", for: .operator) { exchange in
            let plan: PlanID = try exchange.read { $0.id("plan", required: true) ?? Plan.free.id }
            return try await exchange.administration.setPlan(of: exchange.id("tenant"), to: plan, exchange.call)
        },
        AdminRoute(.put, "tenants/{tenant}/scripts", for: .operator) { exchange in
            let allowed = try exchange.read { $0.flag("allowed", required: true) }
            return try await exchange.administration.setScripts(
                of: exchange.id("tenant"), allowed: allowed, exchange.call)
        },
        AdminRoute(.post, "tenants/{tenant}/suspend", for: .operator) { exchange in
            try await exchange.administration.suspendTenant(
                exchange.id("tenant"), reason: exchange.read { $0.suspensionReason() }, exchange.call)
        },
        AdminRoute(.post, "tenants/{tenant}/resume", for: .operator) { exchange in
            try await exchange.administration.resumeTenant(
                exchange.id("tenant"), reason: exchange.read { $0.suspensionReason() }, exchange.call)
        },
        .withoutFields(.delete, "tenants/{tenant}") { exchange in
            try await exchange.administration.deleteTenant(exchange.id("tenant"), exchange.call)
        },
    ]
}

extension ObjectReader {
    fileprivate func suspensionReason() -> String? {
        text("reason", byteCount: 1...Administration.suspensionReasonByteCountMax, required: false)
    }

    /// The id of a record.
    func id<ID: RecordID>(_ name: String, required: Bool = false) -> ID? {
        guard let text = text(name, byteCount: 1...ID.byteCountMax, required: required) else { return nil }
        if let id = ID(text) { return id }
        findings.add(field(name), .value, "An id may only have the characters a-z 0-9 _ and -.")
        return nil
    }
}
