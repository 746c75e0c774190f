import ControlPlane
import Formats
import Synchronization
import Tenancy
package import UseCases

/// Charges one request to the dashboard or the admin API to its member's tenant. The operator's requests are free.
package final class RequestMeter: Sendable {
    /// With the cost in units, without the response.
    package enum Work: Int, Sendable {
        case call = 2
        case page = 5
        case change = 8
        case upload = 200
    }

    private let gatekeeper: Gatekeeper?
    private let held = Mutex<(tenant: TenantID, turn: PageTurn)?>(nil)

    package init(_ administration: Administration) { gatekeeper = administration.hooks.gatekeeper }

    /// Waits for the tenant's turn and allowance.
    package func begin(_ work: Work, by administrator: Administrator) async throws {
        guard case .member(_, let tenant, _) = administrator else { return }
        try await take(work == .upload ? .transfers(tenant) : .members(tenant), of: tenant)
        try await charge(units: work.rawValue)
    }

    /// Gives up the turn for one of the tenant's transfers, so that slow downloads don't hold up its pages.
    package func beginDownload() async throws {
        guard let tenant = held.withLock({ $0?.tenant }) else { return }
        end()
        try await take(.transfers(tenant), of: tenant)
    }

    package func charge(units: Int = 0, byteCount: Int = 0) async throws {
        guard let (tenant, turn) = held.withLock({ $0 }) else { return }
        try await gatekeeper?.pace(turn, of: tenant, units: units, byteCount: byteCount)
    }

    /// The turn also ends with this object.
    package func end() { held.withLock { $0 = nil } }

    private func take(_ payer: PagePayer, of tenant: TenantID) async throws {
        guard let gatekeeper else { return }
        guard let turn = await gatekeeper.turn(of: payer) else {
            throw AdminProblem(
                .rateLimited, "Your studio has too many requests waiting. Try again in a moment.", retryAfter: 5)
        }
        held.withLock { $0 = (tenant, turn) }
    }
}
