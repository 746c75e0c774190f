package import AsyncIO
package import Billing
package import ControlPlane
import Formats
package import Leaderboards

/// Collects payments with Stripe Billing, Checkout and the customer portal.
package struct Stripe: PaymentProvider {
    package let pageOrigins: [String]
    let webhookSecret: String
    private let client: StripeClient

    package init(origin: String, secretKey: String, webhookSecret: String, http: any HTTPClient) {
        self.webhookSecret = webhookSecret
        client = StripeClient(origin: origin, secretKey: secretKey, http: http)
        pageOrigins = ["https://checkout.stripe.com", "https://billing.stripe.com", origin]
    }

    package func price(_ id: String) async throws -> ProviderPrice {
        let price: StripePrice = try await client.get("/v1/prices/\(id)")
        guard price.active, price.recurring?.interval == "month", price.recurring?.intervalCount == 1 else {
            throw PaymentError.refused("\(id) isn't an active monthly price.")
        }
        return ProviderPrice(price)
    }

    package func meter(_ id: String) async throws -> Meter? {
        let meter: StripeMeter = try await client.get("/v1/billing/meters/\(id)")
        return Meter.allCases.first { $0.eventName == meter.eventName && meter.defaultAggregation.formula == "sum" }
    }

    package func createCustomer(for tenant: Tenant) async throws -> String {
        let form = [
            "name": tenant.name, "metadata[\(StripeCustomer.tenantKey)]": tenant.id.text,
            "metadata[\(StripeCustomer.tenantCreationKey)]": String(tenant.createdAt.milliseconds),
        ]
        let customer: StripeObject = try await client.post("/v1/customers", form)
        return customer.id
    }

    package func customers(createdBefore time: Timestamp) async throws -> [ProviderCustomer] {
        var query = ["created[lt]": String(time.milliseconds / 1000), "limit": "100"]
        var customers: [ProviderCustomer] = []
        repeat {
            let page: StripeList<StripeCustomer> = try await client.get("/v1/customers", query)
            customers += page.data.compactMap { ProviderCustomer($0) }
            query["starting_after"] = page.hasMore ? page.data.last?.id : nil
        } while query["starting_after"] != nil
        return customers
    }

    package func createCheckout(of offer: Offer, for customer: String, returningTo url: String) async throws -> (
        id: String, url: String
    ) {
        var form = ["mode": "subscription", "customer": customer, "success_url": url, "cancel_url": url]
        form["subscription_data[metadata][\(StripeSubscription.planKey)]"] = offer.plan.text
        form["subscription_data[billing_mode][type]"] = "flexible"
        // Billing periods are calendar months, like statements and quotas.
        for (unit, value) in ["day_of_month": "1", "hour": "0", "minute": "0", "second": "0"] {
            form["subscription_data[billing_cycle_anchor_config][\(unit)]"] = value
        }
        for (index, price) in offer.prices.enumerated() {
            form["line_items[\(index)][price]"] = price.id
            if price.meterID == nil { form["line_items[\(index)][quantity]"] = "1" }
        }
        let session: StripeSession = try await client.post("/v1/checkout/sessions", form)
        return (session.id, session.url)
    }

    package func expireCheckout(_ id: String) async throws {
        let session: StripeSessionStatus = try await client.get("/v1/checkout/sessions/\(id)")
        guard session.status == "open" else { return }
        let _: StripeObject = try await client.post("/v1/checkout/sessions/\(id)/expire")
    }

    package func portalURL(for customer: String, returningTo url: String) async throws -> String {
        let session: StripeSession = try await client.post(
            "/v1/billing_portal/sessions", ["customer": customer, "return_url": url])
        return session.url
    }

    package func subscriptions(of customer: String) async throws -> [ProviderSubscription] {
        let list: StripeList<StripeSubscription> = try await client.get(
            "/v1/subscriptions", ["customer": customer, "limit": "100"])
        return try list.data.compactMap { try ProviderSubscription($0) }
    }

    package func change(_ subscription: ProviderSubscription, to offer: Offer) async throws {
        var form = [
            "metadata[\(StripeSubscription.planKey)]": offer.plan.text, "proration_behavior": "create_prorations",
        ]
        if subscription.endsWithPeriod {
            form["cancel_at_period_end"] = "false"
        } else if subscription.end != nil {
            form["cancel_at"] = ""
        }
        let (old, new) = (subscription.prices.mapValues(\.id), offer.prices.map(\.id))
        let removed = old.filter { !new.contains($0.value) }.keys.sorted().map { ["id": $0, "deleted": "true"] }
        let added = new.filter { !old.values.contains($0) }.map { ["price": $0] }
        for (index, item) in (removed + added).enumerated() {
            for (name, value) in item { form["items[\(index)][\(name)]"] = value }
        }
        let _: StripeObject = try await client.post("/v1/subscriptions/\(subscription.id)", form)
    }

    package func cancelAtPeriodEnd(_ subscription: ProviderSubscription) async throws {
        let _: StripeObject = try await client.post(
            "/v1/subscriptions/\(subscription.id)", ["cancel_at_period_end": "true"])
    }

    package func usage(of customer: String, meterID: String, in minute: Timestamp) async throws -> Int64 {
        let start = minute.milliseconds / 1000
        let summaries: StripeList<StripeMeterSummary> = try await client.get(
            "/v1/billing/meters/\(meterID)/event_summaries",
            ["customer": customer, "start_time": String(start), "end_time": String(start + 60)])
        return Int64(exactly: summaries.data.map(\.aggregatedValue).reduce(0, +).rounded(.up)) ?? .max
    }

    package func report(
        _ quantity: Int64, of meter: Meter, for customer: String, id: String, at time: Timestamp
    ) async throws {
        let event: JSONValue = [
            "event_name": .string(meter.eventName), "identifier": .string(id), "timestamp": .string(time.description),
            "payload": ["stripe_customer_id": .string(customer), "value": .string(String(quantity))],
        ]
        do {
            // Unlike v1, v2 validates the event before it responds.
            let _: StripeMeterEvent = try await client.post(
                "/v2/billing/meter_events", body: event.description, type: "application/json")
        } catch PaymentError.refused(_, code: "duplicate_meter_event") {
            // An earlier attempt arrived.
        }
    }
}

extension Meter {
    fileprivate var eventName: String { "laurel_\(rawValue)" }
}
