package import Leaderboards

/// Makes a plan available to owners. Stored as JSON, so the names of properties stay.
package struct Offer: Hashable, Sendable, Codable {
    package var plan: PlanID
    /// Empty if no payment provider collects for the plan.
    package var prices: [ProviderPrice]
    package var isWithdrawn = false

    package init(plan: PlanID, prices: [ProviderPrice] = []) {
        self.plan = plan
        self.prices = prices
    }
}

/// How a tenant pays, and what happens to its plan next. Stored as JSON, so the names of properties stay.
package struct Subscription: Hashable, Sendable, Codable {
    package let tenant: TenantID
    /// The tenant's ID at the payment provider.
    package var customer: String?
    /// Whether the customer was last seen in the provider's test mode.
    package var isTest: Bool?
    /// The ID of the only checkout that may still be open.
    package var checkout: String?
    /// The provider's subscription when it was last read.
    package var remote: ProviderSubscription?
    package var scheduled: ScheduledChange?
    package var unreported: UnreportedUsage?
    /// How often it has been stored.
    package var version: Int64 = 0

    package init(tenant: TenantID) { self.tenant = tenant }
}

/// A future change of plan. It is dropped if the tenant leaves the plan `from` before then.
package struct ScheduledChange: Hashable, Sendable, Codable {
    package enum Reason: String, Sendable, Codable {
        case requested
        case paymentFailed = "payment_failed"
        case subscriptionEnded = "subscription_ended"
    }

    package let from: PlanID
    package let plan: PlanID
    package let reason: Reason
    private let seconds: Int64

    package init(from: PlanID, to plan: PlanID, at time: Timestamp, _ reason: Reason) {
        self.from = from
        self.plan = plan
        self.reason = reason
        seconds = time.milliseconds / 1000
    }

    package var time: Timestamp { Timestamp(seconds: seconds) }
}

/// The days, counted from 1970, whose usage hasn't been sent to the payment provider.
package struct UnreportedUsage: Hashable, Sendable, Codable {
    package var firstDay: Int
    /// Nil while the subscription lasts.
    package var lastDay: Int?
    /// The provider's IDs of the meters that the subscription charges for.
    package var meters: [String]
    /// The part of `firstDay` that was sent before the day ended, by meter.
    package var sentEarly: [String: Int64]?

    package init(firstDay: Int, meters: [String]) {
        self.firstDay = firstDay
        self.meters = meters
    }
}
