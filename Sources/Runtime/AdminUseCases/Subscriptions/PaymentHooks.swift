package import ControlPlane
import Formats
import UseCases

/// What plan changes need from the node.
package struct PaymentHooks: Sendable {
    /// Nil if the operator collects payments in another way.
    package var provider: (any PaymentProvider)?
    /// Without a trailing slash.
    package var dashboardURL: @Sendable () -> String = { "" }
    /// Mails a tenant's owners and admins, once for each `id`.
    package var mail: @Sendable (_ id: String, TenantID, _ subject: String, _ text: String) async throws -> Void =
        { _, _, _, _ in }

    package init() {}

    func existingProvider() throws -> any PaymentProvider {
        guard let provider else { throw AdminProblem(.paymentRefused, "Stripe isn't configured on this server.") }
        return provider
    }
}

extension Administration {
    /// Turns errors of the payment provider and the database into problem documents.
    func paying<Value>(_ body: () async throws -> Value) async throws -> Value {
        do {
            return try await changing(body)
        } catch let error as PaymentError {
            switch error {
            case .unavailable(let reason): throw AdminProblem(.paymentUnavailable, reason, retryAfter: 5)
            case .refused(let reason, _): throw AdminProblem(.paymentRefused, reason)
            case .invalidWebhook(let reason): throw AdminProblem(.invalidHeader, reason)
            }
        }
    }
}
