import Billing
import ControlPlane

// Compares what the payment provider would charge with what the dashboard shows.
extension Administration {
    /// Why owners can't buy offered plans. Prices may have changed on either side since an offer was made.
    package func offerProblems() async throws -> [String] {
        guard let provider = hooks.payments.provider else { return [] }
        var problems: [String] = []
        for offer in try await billing.offers() where !offer.isWithdrawn {
            if let problem = try await currentMismatch(of: offer, at: provider) { problems.append(problem) }
        }
        return problems
    }

    /// Reads a stored offer's prices again.
    func currentMismatch(of stored: Offer, at provider: any PaymentProvider) async throws -> String? {
        var offer = Offer(plan: stored.plan)
        do {
            for price in stored.prices { offer.prices.append(try await provider.price(price.id)) }
        } catch PaymentError.refused(let reason, _) {
            return "Plan \(offer.plan): \(reason)"
        }
        return try await mismatch(of: offer, at: provider)
    }

    func mismatch(of offer: Offer, at provider: any PaymentProvider) async throws -> String? {
        guard let own = try await currentPrices(of: offer.plan) else {
            return offer.prices.isEmpty ? nil : "Plan \(offer.plan) has no prices for this month. Set them first."
        }
        if Set(offer.prices.map(\.id)).count < offer.prices.count { return "Plan \(offer.plan) lists a price twice." }
        let fee = offer.prices.reduce(0) { $0 + own.currency.minorUnits(of: $1.fee ?? .zero) }
        guard fee == own.currency.minorUnits(of: own.base),
            offer.prices.allSatisfy({ $0.currency == own.currency.rawValue })
        else {
            return "Plan \(offer.plan) needs Stripe prices in \(own.currency) with a flat fee of \(own.base)."
        }
        var meters: [Meter?] = []
        for price in offer.prices {
            guard let id = price.meterID else { continue }
            let meter = try await provider.meter(id)
            meters.append(meter)
            guard let tiers = meter.flatMap({ own[$0] })?.allTiers, tiers != price.tiers?.merged else { continue }
            let steps = tiers.map { tier in "\(tier.perMillion)" + (tier.upTo.map { " up to \($0) units" } ?? "") }
            return "Plan \(offer.plan) needs \(price.id) to charge, in \(own.currency) per million units: "
                + "\(steps.joined(separator: ", then "))."
        }
        if meters.count == own.meters.count, own.meters.allSatisfy({ meters.contains($0.meter) }) { return nil }
        let names = own.meters.map { "laurel_\($0.meter.rawValue)" }.joined(separator: ", ")
        return names.isEmpty
            ? "Plan \(offer.plan) doesn't charge for usage, so it can't have a metered Stripe price."
            : "Plan \(offer.plan) needs one metered Stripe price for each of these meters, aggregated by sum: \(names)."
    }
}

extension MeterPrice {
    /// With the included units as a free tier.
    fileprivate var allTiers: [Tier] {
        ((included > 0 ? [Tier(upTo: included, perMillion: .zero)] : []) + tiers).merged
    }
}

extension [MeterPrice.Tier] {
    /// Joins neighbours that have the same price.
    fileprivate var merged: Self {
        reduce(into: []) { tiers, tier in
            if tiers.last?.perMillion == tier.perMillion { tiers.removeLast() }
            tiers.append(tier)
        }
    }
}
