package import ControlPlane
import Formats
import Logging
package import UseCases

extension Administration {
    package static let suspensionReasonByteCountMax = 1000

    /// - Parameter reason: for the owners and the audit log
    package func suspendTenant(_ id: TenantID, reason: String? = nil, _ call: AdminCall) async throws -> Tenant {
        try await setSuspended(true, id, reason: reason ?? "", call)
    }

    package func resumeTenant(_ id: TenantID, reason: String? = nil, _ call: AdminCall) async throws -> Tenant {
        try await setSuspended(false, id, reason: reason ?? "", call)
    }

    private func setSuspended(_ isSuspended: Bool, _ id: TenantID, reason: String, _ call: AdminCall) async throws
        -> Tenant
    {
        try call.administrator.check(.operate, in: id)
        let reason = reason.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard reason.utf8.count <= Self.suspensionReasonByteCountMax,
            reason.unicodeScalars.allSatisfy({ $0.properties.generalCategory != .control })
        else {
            throw AdminProblem(
                invalid: "reason",
                "Enter a reason of up to \(Self.suspensionReasonByteCountMax) bytes, without control characters.")
        }
        var isNews = false
        let tenant = try await carryOut(call) { _ in
            let tenant = try await existingTenant(id, call)
            try tenant.check(call.version)
            let change = try tenant.edited(isSuspended ? "tenant.suspend" : "tenant.resume", detail: reason) {
                $0.status = isSuspended ? .suspended : .active
            }
            isNews = !change.writes.isEmpty
            return change
        }
        if isNews { await announceStatus(of: tenant, reason: reason) }
        return tenant
    }

    /// The change stands even if this fails.
    private func announceStatus(of tenant: Tenant, reason: String) async {
        let (status, effect) =
            tenant.status == .suspended
            ? (
                "has been suspended",
                "Requests from your games are rejected, and your team can't open the studio in the dashboard. "
                    + "Your data hasn't been deleted, and any subscription remains active. "
                    + "To restore access, contact this service's operator."
            ) : ("is active again", "Your games and your team have full access again. No action is needed.")
        let explanation = reason.isEmpty ? "" : "Reason: \(reason)\n\n"
        do {
            try await hooks.accounts?.mailStatus(
                "status/\(tenant.id)/\(tenant.version)", tenant.id, "\(tenant.name) \(status)",
                "Your studio \(tenant.name) on Laurel \(status).\n\n\(explanation)\(effect)")
        } catch {
            hooks.logger.warning("can't tell the owners that \(tenant.id) \(status): \(error)")
        }
    }
}
