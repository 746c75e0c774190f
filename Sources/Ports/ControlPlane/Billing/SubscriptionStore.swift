package import Leaderboards

/// Offers and subscriptions. Each call is one transaction.
package protocol SubscriptionStore: Sendable {
    /// Ordered by plan, including withdrawn ones.
    func offers() async throws(ControlError) -> [Offer]
    func save(_ offer: Offer, _ note: AuditNote, at now: Timestamp) async throws(ControlError)

    func subscription(of tenant: TenantID) async throws(ControlError) -> Subscription?
    func subscription(ofCustomer customer: String) async throws(ControlError) -> Subscription?
    /// Ordered by tenant.
    func subscriptions(after tenant: String?, limit: Int) async throws(ControlError) -> [Subscription]

    /// Stores the next version. Throws `.conflict` unless `subscription.version` is the stored one.
    func save(_ subscription: Subscription) async throws(ControlError)
    /// The same, together with other writes and an audit entry.
    func save(_ subscription: Subscription, with writes: [ControlWrite], _ note: AuditNote, at now: Timestamp)
        async throws(ControlError)
}
