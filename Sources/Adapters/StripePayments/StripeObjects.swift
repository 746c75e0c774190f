import ControlPlane
import Leaderboards

// The fields of Stripe's objects that Laurel reads.

struct StripeObject: Decodable { let id: String }
struct StripeSession: Decodable { let id, url: String }
struct StripeSessionStatus: Decodable { let status: String? }
struct StripeMeterEvent: Decodable { let identifier: String }
struct StripeMeterSummary: Decodable { let aggregatedValue: Double }

struct StripeList<Element: Decodable>: Decodable {
    let data: [Element]
    let hasMore: Bool
}

struct StripeCustomer: Decodable {
    static let tenantKey = "laurel_tenant"
    static let tenantCreationKey = "laurel_tenant_created"

    let id: String
    let metadata: [String: String]?
    let deleted: Bool?
}

struct StripeInvoice: Decodable {
    let id: String
    let attempted: Bool
    let amountRemaining: Int64
    let status, hostedInvoiceUrl: String?
    let metadata: [String: String]?
}

struct StripeFailure: Decodable {
    struct Detail: Decodable { let code, message: String? }

    let error: Detail
}

struct StripeMeter: Decodable {
    struct Aggregation: Decodable { let formula: String }
    struct Mapping: Decodable { let eventPayloadKey: String }

    let eventName, status: String
    let eventTimeWindow: String?
    let customerMapping, valueSettings: Mapping
    let defaultAggregation: Aggregation
}

struct StripePrice: Decodable {
    struct Recurring: Decodable {
        let interval: String
        let intervalCount: Int
        let meter, usageType: String?
    }

    struct Tier: Decodable {
        let upTo: Int64?
        let unitAmountDecimal, flatAmountDecimal: String?
    }

    struct Transformation: Decodable { let divideBy: Int64 }

    let id, currency: String
    let product: String?
    let active: Bool
    let unitAmount: Int64?
    let unitAmountDecimal, tiersMode: String?
    let tiers: [Tier]?
    let transformQuantity: Transformation?
    let recurring: Recurring?
}

struct StripeSubscription: Decodable {
    struct Item: Decodable {
        let id: String
        let price: StripePrice
        let created, currentPeriodStart: Int64?
        let currentPeriodEnd: Int64
    }

    static let planKey = "laurel_plan"
    static let nextPlanKey = "laurel_next_plan"
    static let nextPlanTimeKey = "laurel_next_plan_at"

    let id, status: String
    let startDate: Int
    let cancelAt, endedAt, trialEnd: Int64?
    let defaultPaymentMethod: String?
    let discounts: [String]?
    let cancelAtPeriodEnd: Bool
    let metadata: [String: String]
    let items: StripeList<Item>
}

extension ProviderCustomer {
    /// Nil unless Laurel created the customer.
    init?(_ customer: StripeCustomer) {
        guard let tenant = customer.metadata?[StripeCustomer.tenantKey].flatMap({ TenantID($0) }),
            let creation = customer.metadata?[StripeCustomer.tenantCreationKey].flatMap({ Int64($0) })
        else { return nil }
        self.init(id: customer.id, tenant: tenant, tenantCreatedAt: Timestamp(milliseconds: creation))
    }
}

extension ProviderPrice {
    init(_ price: StripePrice) {
        self.init(
            id: price.id, currency: price.currency.uppercased(), amount: price.unitAmount,
            meterID: price.recurring?.meter)
    }
}

extension ProviderSubscription {
    /// Nil if the subscription has ended.
    init?(_ subscription: StripeSubscription) throws {
        let status: Status
        switch subscription.status {
        case "canceled", "incomplete_expired": return nil
        case "incomplete": status = .incomplete
        case "active", "trialing": status = .active
        case "past_due", "unpaid", "paused": status = .pastDue
        default: throw PaymentError.unavailable("Stripe reports the unknown status '\(subscription.status)'.")
        }
        self.init(id: subscription.id, status: status, startDay: subscription.startDate / 86_400)
        plan = subscription.metadata[StripeSubscription.planKey].flatMap { PlanID($0) }
        if let next = subscription.metadata[StripeSubscription.nextPlanKey].flatMap({ PlanID($0) }),
            let seconds = subscription.metadata[StripeSubscription.nextPlanTimeKey].flatMap({ UInt32($0) })
        {
            downgrade = Downgrade(to: next, seconds: Int64(seconds))
        }
        for item in subscription.items.data { prices[item.id] = ProviderPrice(item.price) }
        // The first items may be a moment younger than their subscription.
        let additions = subscription.items.data.map { Int($0.created ?? 0) }.filter { $0 > subscription.startDate + 5 }
        priceChangeDay = additions.max().map { $0 / 86_400 }
        endsWithPeriod = subscription.cancelAtPeriodEnd
        endSeconds = subscription.cancelAt ?? (endsWithPeriod ? subscription.items.data.first?.currentPeriodEnd : nil)
    }
}
