import ControlPlane
package import Leaderboards
import Logging

extension Administration {
    /// Finds the payment provider's customers that the control database lacks, as after a restore.
    ///
    /// - Parameter start: when this node started. A later customer may belong to a checkout that is about to be stored.
    package func relinkCustomers(createdBefore start: Timestamp) async throws {
        guard let provider = hooks.payments.provider else { return }
        let linked = Set(try await subscriptionsToMaintain().compactMap(\.customer))
        var idle: [ProviderCustomer] = []
        for customer in try await provider.customers(createdBefore: start) where !linked.contains(customer.id) {
            if try await provider.subscriptions(of: customer.id).isEmpty {
                idle.append(customer)
            } else if try await !link(customer) {
                hooks.logger.warning(
                    "a paying Stripe customer has no tenant",
                    metadata: ["customer": "\(customer.id)", "tenant": "\(customer.tenant)"])
            }
        }
        // These come last, because a failed checkout leaves a spare customer behind.
        for customer in idle { _ = try await link(customer) }
    }

    /// Returns false if the tenant is missing or has another customer.
    private func link(_ customer: ProviderCustomer) async throws -> Bool {
        let id = customer.tenant
        guard try await store.tenant(id)?.createdAt == customer.tenantCreatedAt else { return false }
        var subscription = try await billing.subscription(of: id) ?? Subscription(tenant: id)
        if let known = subscription.customer { return known == customer.id }
        subscription.customer = customer.id
        let note = AuditNote(
            actor: "billing", action: "tenant.subscription", target: id.text, tenant: id,
            detail: "linked to \(customer.id)")
        try await billing.save(subscription, with: [], note, at: clock())
        return true
    }
}
