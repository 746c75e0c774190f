package import Billing
package import Leaderboards

/// A service that collects monthly payments on its own hosted pages. Its calls throw `PaymentError`.
package protocol PaymentProvider: Sendable {
    /// The origins of the hosted pages.
    var pageOrigins: [String] { get }

    /// Throws unless the price is active and monthly.
    func price(_ id: String) async throws -> ProviderPrice
    /// The usage that one of the provider's meters adds up. Nil if it measures something else.
    func meter(_ id: String) async throws -> Meter?

    func createCustomer(for tenant: Tenant) async throws -> String
    /// Those that `createCustomer` made, newest first.
    func customers(createdBefore time: Timestamp) async throws -> [ProviderCustomer]
    func createCheckout(of offer: Offer, for customer: String, returningTo url: String) async throws -> (
        id: String, url: String
    )
    /// Does nothing if the checkout is already completed or expired.
    func expireCheckout(_ id: String) async throws
    func portalURL(for customer: String, returningTo url: String) async throws -> String

    /// Those that haven't ended, newest first.
    func subscriptions(of customer: String) async throws -> [ProviderSubscription]
    /// Takes effect at once, with proration, and withdraws a cancellation.
    func change(_ subscription: ProviderSubscription, to offer: Offer) async throws
    func cancelAtPeriodEnd(_ subscription: ProviderSubscription) async throws

    /// The meter's total in the minute that begins at `minute`.
    func usage(of customer: String, meterID: String, in minute: Timestamp) async throws -> Int64
    /// A repeated `id` is ignored for at least a day.
    func report(_ quantity: Int64, of meter: Meter, for customer: String, id: String, at time: Timestamp) async throws

    /// Verifies a webhook and returns the customer that it is about, if any.
    func customer(ofWebhook body: [UInt8], signature: String, at now: Timestamp) throws -> String?
}

package enum PaymentError: Error, Hashable, CustomStringConvertible {
    /// Worth a retry. The request may have taken effect.
    case unavailable(String)
    case refused(String, code: String? = nil)
    case invalidWebhook(String)

    package var description: String {
        switch self {
        case .unavailable(let reason), .refused(let reason, _), .invalidWebhook(let reason): reason
        }
    }
}

package struct ProviderCustomer: Sendable {
    package let id: String
    package let tenant: TenantID
    /// Tells the tenant from one with the same ID in another installation.
    package let tenantCreatedAt: Timestamp

    package init(id: String, tenant: TenantID, tenantCreatedAt: Timestamp) {
        self.id = id
        self.tenant = tenant
        self.tenantCreatedAt = tenantCreatedAt
    }
}

/// Stored as JSON, so the names of properties stay.
package struct ProviderPrice: Hashable, Sendable, Codable {
    package let id: String
    /// In capital letters.
    package let currency: String
    /// In minor units. Nil for tiers and fractions.
    package let amount: Int64?
    /// Nil for a flat fee.
    package let meterID: String?

    package init(id: String, currency: String, amount: Int64?, meterID: String?) {
        self.id = id
        self.currency = currency
        self.amount = amount
        self.meterID = meterID
    }
}

/// Stored as JSON, so the names of properties stay.
package struct ProviderSubscription: Hashable, Sendable, Codable {
    package enum Status: String, Sendable, Codable {
        /// The first payment is still outstanding.
        case incomplete
        case active
        case pastDue = "past_due"
    }

    package let id: String
    package let status: Status
    /// Since 1970-01-01.
    package let startDay: Int
    package var plan: PlanID?
    /// By the ID of their subscription item.
    package var prices: [String: ProviderPrice] = [:]
    /// When a cancellation takes effect, in seconds since 1970.
    package var endSeconds: Int64?
    /// Whether that was requested as "the end of the period" rather than as a time.
    package var endsWithPeriod = false

    package init(id: String, status: Status, startDay: Int) {
        self.id = id
        self.status = status
        self.startDay = startDay
    }

    package var end: Timestamp? { endSeconds.map { Timestamp(seconds: $0) } }
}
