import ControlPlane
package import Leaderboards

// An immediate cancellation, which a customer can cause by not paying, may leave the month's usage off every invoice.
// A final invoice may lack the last report. All state is in Stripe, so a restore can't repeat the charge.
extension Stripe {
    static let finalUsageKey = "laurel_final_usage"
    /// Days since the end. By the first, Stripe has added up the last report.
    private static let finalUsageDays: ClosedRange<Int64> = 2...7
    /// In minor units. Less may be a rounding difference.
    private static let finalAmountMin: Int64 = 50

    package func invoiceFinalUsage(of customer: String, at now: Timestamp) async throws {
        let list: StripeList<StripeSubscription> = try await client.get(
            "/v1/subscriptions", ["customer": customer, "status": "all", "limit": "100"])
        let own = list.data.filter { $0.metadata[StripeSubscription.planKey] != nil }
        for ended in own where ended.status == "canceled" && ended.discounts?.isEmpty != false {
            guard let lastDay = ended.endedAt.map({ ($0 - 1) / 86_400 }),
                Self.finalUsageDays.contains(Int64(now.day) - lastDay)
            else { continue }
            // The last day's report is dated 23:59, when a successor may already charge for it.
            let successorStart = own.map(\.startDate).filter { $0 > ended.startDate }.min() ?? .max
            let end = min((lastDay + 1) * 86_400, Int64(successorStart))
            let amount = try await unbilledAmount(of: ended, for: customer, until: end)
            if amount >= Self.finalAmountMin { try await charge(amount, after: ended, to: customer) }
        }
    }

    /// Zero while a draft invoice can still take usage.
    private func unbilledAmount(of ended: StripeSubscription, for customer: String, until limit: Int64) async throws
        -> Int64
    {
        var amount: Int64 = 0
        for item in ended.items.data {
            guard let created = item.created, let periodStart = item.currentPeriodStart else { continue }
            let start = (max(created, periodStart, ended.trialEnd ?? 0) + 59) / 60 * 60
            let end = min(limit, item.currentPeriodEnd) / 60 * 60
            guard let meterID = item.price.recurring?.meter, start < end else { continue }
            let quantity = try await usage(of: customer, meterID: meterID, from: start, to: end)
            let price: StripePrice = try await client.get("/v1/prices/\(item.price.id)", ["expand[0]": "tiers"])
            guard var owed = price.amount(for: quantity), owed > 0 else { continue }
            let invoices: StripeList<StripeInvoice> = try await client.get(
                "/v1/invoices", ["subscription": ended.id, "created[gte]": String(start), "limit": "100"])
            for invoice in invoices.data {
                for line in try await lines(of: invoice)
                where line.pricing?.priceDetails?.price == price.id && line.period.end > start {
                    if invoice.status == "draft" { return 0 }
                    owed -= line.amount
                }
            }
            amount += max(0, owed)
        }
        return amount
    }

    /// Resumes after any step. The idempotency keys cover two nodes that run at once.
    private func charge(_ amount: Int64, after ended: StripeSubscription, to customer: String) async throws {
        var form = ["customer": customer]
        form["currency"] = ended.items.data.first?.price.currency
        let invoices: StripeList<StripeInvoice> = try await client.get(
            "/v1/invoices", ["customer": customer, "created[gte]": String(ended.endedAt ?? 0), "limit": "100"])
        let known = invoices.data.last { $0.metadata?[Self.finalUsageKey] == ended.id }
        let invoice = if let known { known } else { try await createInvoice(form, after: ended) }
        guard invoice.status == "draft" else { return }
        if try await lines(of: invoice).isEmpty {
            form["invoice"] = invoice.id
            form["amount"] = String(amount)
            form["description"] = "Remaining usage of your cancelled subscription"
            let _: StripeObject = try await client.post("/v1/invoiceitems", form, key: "laurel-\(invoice.id)")
        }
        // A former customer's card isn't charged unasked. The open invoice keeps them from subscribing again.
        let _: StripeObject = try await client.post("/v1/invoices/\(invoice.id)/finalize", ["auto_advance": "false"])
    }

    private func createInvoice(_ fields: [String: String], after ended: StripeSubscription) async throws
        -> StripeInvoice
    {
        var form = fields
        form["metadata[\(Self.finalUsageKey)]"] = ended.id
        // Checkout saves the card as the subscription's default, not the customer's.
        form["default_payment_method"] = ended.defaultPaymentMethod
        do {
            return try await client.post("/v1/invoices", form, key: "laurel-\(ended.id)")
        } catch PaymentError.refused where ended.defaultPaymentMethod != nil {
            // The customer may have removed it.
            form["default_payment_method"] = nil
            return try await client.post("/v1/invoices", form, key: "laurel-\(ended.id)-without-card")
        }
    }

    private func lines(of invoice: StripeInvoice) async throws -> [InvoiceLine] {
        let list: StripeList<InvoiceLine> = try await client.get("/v1/invoices/\(invoice.id)/lines", ["limit": "100"])
        return list.data
    }
}

private struct InvoiceLine: Decodable {
    struct Period: Decodable { let end: Int64 }
    struct Details: Decodable { let price: String }
    struct Pricing: Decodable { let priceDetails: Details? }

    let amount: Int64
    let period: Period
    let pricing: Pricing?
}
