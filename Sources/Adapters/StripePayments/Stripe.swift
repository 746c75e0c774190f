package import AsyncIO
package import Billing
package import ControlPlane
import Formats
package import Leaderboards

/// Collects payments with Stripe Billing, Checkout and the customer portal.
package struct Stripe: PaymentProvider {
    package let pageOrigins: [String]
    let webhookSecret: String
    let client: StripeClient

    package init(origin: String, secretKey: String, webhookSecret: String, http: any HTTPClient) {
        self.webhookSecret = webhookSecret
        client = StripeClient(origin: origin, secretKey: secretKey, http: http)
        pageOrigins = ["https://checkout.stripe.com", "https://billing.stripe.com", origin]
    }

    package var isTestMode: Bool { client.secretKey.split(separator: "_").dropFirst().first == "test" }

    package func createCustomer(for tenant: Tenant) async throws -> String {
        let form = [
            "name": tenant.name, "metadata[\(StripeCustomer.tenantKey)]": tenant.id.text,
            "metadata[\(StripeCustomer.tenantCreationKey)]": String(tenant.createdAt.milliseconds),
        ]
        let customer: StripeObject = try await client.post("/v1/customers", form)
        return customer.id
    }

    package func status(ofCustomer customer: String) async throws -> ProviderCustomer.Status {
        guard let found: StripeCustomer = try await client.find("/v1/customers/\(customer)") else { return .unknown }
        return found.deleted == true ? .deleted : .active
    }

    package func unpaidInvoice(of customer: String) async throws -> String? {
        for status in ["open", "uncollectible"] {
            let list: StripeList<StripeInvoice> = try await client.get(
                "/v1/invoices", ["customer": customer, "status": status, "limit": "100"])
            if let invoice = list.data.last(where: {
                ($0.attempted || $0.metadata?[Self.finalUsageKey] != nil) && $0.amountRemaining > 0
            }) {
                return invoice.hostedInvoiceUrl ?? invoice.id
            }
        }
        return nil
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

    package func createCheckout(of offer: Offer, plus topUp: TopUp?, for customer: String, returningTo url: String)
        async throws -> (id: String, url: String)
    {
        var form = ["mode": "subscription", "customer": customer, "success_url": url, "cancel_url": url]
        form["subscription_data[metadata][\(StripeSubscription.planKey)]"] = offer.plan.text
        form["subscription_data[billing_mode][type]"] = "flexible"
        // On by default in new accounts. Stripe would be the seller, and refuse products without a tax code.
        form["managed_payments[enabled]"] = "false"
        // Otherwise Checkout picks one of a price's other currencies by the visitor's location.
        form["currency"] = offer.prices.first?.currency.lowercased()
        // Billing periods are calendar months, like statements and quotas.
        for (unit, value) in ["day_of_month": "1", "hour": "0", "minute": "0", "second": "0"] {
            form["subscription_data[billing_cycle_anchor_config][\(unit)]"] = value
        }
        for (index, price) in offer.prices.enumerated() {
            form["line_items[\(index)][price]"] = price.id
            if price.meterID == nil { form["line_items[\(index)][quantity]"] = "1" }
        }
        if let topUp {
            let line = "line_items[\(offer.prices.count)]"
            form["\(line)[quantity]"] = "1"
            form["\(line)[price_data][currency]"] = form["currency"]
            form["\(line)[price_data][unit_amount]"] = String(topUp.amount)
            form["\(line)[price_data][product_data][name]"] = "Remainder of this month’s fee"
            form["expires_at"] = String(topUp.deadline.milliseconds / 1000)
        }
        let session: StripeSession = try await client.post("/v1/checkout/sessions", form)
        return (session.id, session.url)
    }

    package func expireCheckout(_ id: String) async throws {
        let session: StripeSessionStatus? = try await client.find("/v1/checkout/sessions/\(id)")
        guard session?.status == "open" else { return }
        let _: StripeObject = try await client.post("/v1/checkout/sessions/\(id)/expire")
    }

    package func subscriptions(of customer: String) async throws -> [ProviderSubscription] {
        let list: StripeList<StripeSubscription>? = try await client.find(
            "/v1/subscriptions", ["customer": customer, "limit": "100"])
        return try list?.data.compactMap { try ProviderSubscription($0) } ?? []
    }

    package func change(
        _ subscription: ProviderSubscription, to offer: Offer, then downgrade: Downgrade?, _ proration: Proration
    ) async throws {
        // An empty value removes a key. Without prorations, Stripe wouldn't bill the usage of a removed price.
        var form = [
            "metadata[\(StripeSubscription.planKey)]": offer.plan.text, "proration_behavior": "create_prorations",
            "metadata[\(StripeSubscription.nextPlanKey)]": downgrade?.plan.text ?? "",
            "metadata[\(StripeSubscription.nextPlanTimeKey)]": downgrade.map { String($0.seconds) } ?? "",
        ]
        switch proration {
        case .invoicedNow(let topUp):
            form["proration_behavior"] = "always_invoice"
            guard topUp > 0, let fee = offer.prices.first(where: { $0.meterID == nil }) else { break }
            let price: StripePrice = try await client.get("/v1/prices/\(fee.id)")
            form["add_invoice_items[0][price_data][product]"] = price.product
            form["add_invoice_items[0][price_data][currency]"] = price.currency
            form["add_invoice_items[0][price_data][unit_amount]"] = String(topUp)
        case .onNextInvoice: break
        case .backdated(let time): form["proration_date"] = String(time.milliseconds / 1000)
        }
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
        return try await usage(of: customer, meterID: meterID, from: start, to: start + 60)
    }

    /// Both times are in seconds, and must be whole minutes.
    func usage(of customer: String, meterID: String, from start: Int64, to end: Int64) async throws -> Int64 {
        let summaries: StripeList<StripeMeterSummary> = try await client.get(
            "/v1/billing/meters/\(meterID)/event_summaries",
            ["customer": customer, "start_time": String(start), "end_time": String(end)])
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
    var eventName: String { "laurel_\(rawValue)" }
}
