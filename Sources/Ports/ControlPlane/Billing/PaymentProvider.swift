package import Billing
package import Leaderboards

/// A service that collects monthly payments on its own hosted pages. Its calls throw `PaymentError`.
package protocol PaymentProvider: Sendable {
    /// The origins of the hosted pages.
    var pageOrigins: [String] { get }
    /// Whether payments are only simulated.
    var isTestMode: Bool { get }

    /// Throws unless the price is active and monthly, and its meter can take Laurel's reports.
    func price(_ id: String) async throws -> ProviderPrice
    /// The usage that one of the provider's meters adds up. Nil if it measures something else.
    func meter(_ id: String) async throws -> Meter?

    func createCustomer(for tenant: Tenant) async throws -> String
    func status(ofCustomer customer: String) async throws -> ProviderCustomer.Status
    /// The payment page of an overdue invoice, or its ID if it has none.
    func unpaidInvoice(of customer: String) async throws -> String?
    /// Those that `createCustomer` made, newest first.
    func customers(createdBefore time: Timestamp) async throws -> [ProviderCustomer]
    func createCheckout(of offer: Offer, plus topUp: TopUp?, for customer: String, returningTo url: String)
        async throws -> (id: String, url: String)
    /// Does nothing if the checkout is already completed or expired.
    func expireCheckout(_ id: String) async throws
    /// The portal lets a customer neither switch prices nor cancel before the period ends.
    func portalURL(for customer: String, returningTo url: String) async throws -> String
    /// The ID of a portal that allows either, and that customers can reach without `portalURL`.
    func unsafePublicPortal() async throws -> String?

    /// Those that haven't ended, newest first.
    func subscriptions(of customer: String) async throws -> [ProviderSubscription]
    /// Sets the prices, replaces the pending downgrade, and withdraws a cancellation.
    func change(
        _ subscription: ProviderSubscription, to offer: Offer, then downgrade: Downgrade?, _ proration: Proration
    ) async throws
    func cancelAtPeriodEnd(_ subscription: ProviderSubscription) async throws
    /// Charges, once, for reported usage that the invoices of recently ended subscriptions lack.
    func invoiceFinalUsage(of customer: String, at now: Timestamp) async throws

    /// The meter's total in the minute that begins at `minute`.
    func usage(of customer: String, meterID: String, in minute: Timestamp) async throws -> Int64
    /// A repeated `id` is ignored for at least a day.
    func report(_ quantity: Int64, of meter: Meter, for customer: String, id: String, at time: Timestamp) async throws

    /// Verifies a webhook and returns the customer that it is about, if any.
    func customer(ofWebhook body: [UInt8], signature: String, at now: Timestamp) throws -> String?
}

/// A one-time charge that raises a checkout's prorated fee to a whole month's.
package struct TopUp: Sendable {
    /// In the provider's minor units.
    package let amount: Int64
    /// When the checkout expires, because the amount depends on the time.
    package let deadline: Timestamp

    package init(amount: Int64, deadline: Timestamp) {
        self.amount = amount
        self.deadline = deadline
    }
}

/// When the difference between old and new prices is settled.
package enum Proration: Sendable {
    /// With a one-time charge, in the provider's minor units.
    case invoicedNow(topUp: Int64)
    case onNextInvoice
    /// On the next invoice, as if the prices had changed earlier in the period.
    case backdated(to: Timestamp)
}

/// A pending move to a paid plan whose fee isn't higher. The provider keeps it, so it survives a restore.
/// Stored as JSON, so the names of properties stay.
package struct Downgrade: Hashable, Sendable, Codable {
    package let plan: PlanID
    /// Since 1970.
    package let seconds: Int64

    package init(to plan: PlanID, seconds: Int64) {
        self.plan = plan
        self.seconds = seconds
    }

    package var time: Timestamp { Timestamp(seconds: seconds) }

    /// The prices change in these minutes, ahead of the plan, so that the renewal charges the new fee.
    package var handover: Range<Timestamp> { time.advanced(by: .seconds(-5 * 60))..<time }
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
    package enum Status: Sendable {
        case active, deleted
        /// The customer belongs to another account or mode.
        case unknown
    }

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
    /// In the provider's minor units. Nil for tiers and fractions.
    package let amount: Int64?
    /// Nil for a flat fee.
    package let meterID: String?
    /// A flat fee in major units. Only `PaymentProvider.price` sets it.
    package var fee: DecimalAmount?
    /// The graduated prices of usage, from the first unit on. Only `PaymentProvider.price` sets them.
    package var tiers: [MeterPrice.Tier]?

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
    package var downgrade: Downgrade?
    /// The last day on which a price was added to the running subscription.
    package var priceChangeDay: Int?

    package init(id: String, status: Status, startDay: Int) {
        self.id = id
        self.status = status
        self.startDay = startDay
    }

    package var end: Timestamp? { endSeconds.map { Timestamp(seconds: $0) } }
}
