package import Billing
package import ControlPlane
import Foundation

extension Stripe {
    package func price(_ id: String) async throws -> ProviderPrice {
        let price: StripePrice = try await client.get("/v1/prices/\(id)", ["expand[0]": "tiers"])
        if let problem = price.problem { throw PaymentError.refused("\(id) \(problem).") }
        var result = ProviderPrice(price)
        guard let meterID = result.meterID else {
            result.fee = try price.cost(of: 1, at: String(price.unitAmount ?? 0))
            return result
        }
        let meter: StripeMeter = try await client.get("/v1/billing/meters/\(meterID)")
        if let problem = meter.problem { throw PaymentError.refused("The meter of \(id) \(problem).") }
        result.tiers = try price.allTiers.map {
            MeterPrice.Tier(upTo: $0.upTo, perMillion: try price.cost(of: 1_000_000, at: $0.unitAmountDecimal ?? "0"))
        }
        return result
    }

    package func meter(_ id: String) async throws -> Meter? {
        let meter: StripeMeter = try await client.get("/v1/billing/meters/\(id)")
        return Meter.allCases.first { $0.eventName == meter.eventName && meter.defaultAggregation.formula == "sum" }
    }
}

extension StripePrice {
    /// Why no plan's prices can equal this one.
    fileprivate var problem: String? {
        guard active, let recurring, recurring.interval == "month", recurring.intervalCount == 1 else {
            return "isn't an active monthly price"
        }
        if transformQuantity?.divideBy ?? 1 != 1 { return "must charge per unit, not per package" }
        if recurring.meter == nil {
            return unitAmount == nil || recurring.usageType == "metered" ? "must be a flat rate or have a meter" : nil
        }
        if tiersMode ?? "graduated" != "graduated" { return "must have graduated tiers, not volume tiers" }
        let hasFees = (tiers ?? []).contains { Double($0.flatAmountDecimal ?? "0") != 0 }
        return hasFees ? "can't have a flat fee in a tier" : nil
    }

    /// In Stripe's minor units, rounded down. Nil unless the price is per unit or graduated.
    func amount(for quantity: Int64) -> Int64? {
        guard transformQuantity?.divideBy ?? 1 == 1, tiersMode ?? "graduated" == "graduated" else { return nil }
        var (sum, start) = (0.0, Int64(0))
        for tier in allTiers {
            let end = min(quantity, tier.upTo ?? quantity)
            sum += Double(end - start) * (Double(tier.unitAmountDecimal ?? "0") ?? 0)
            start = end
        }
        return Int64(exactly: sum.rounded(.down))
    }

    fileprivate var allTiers: [Tier] {
        tiers ?? [Tier(upTo: nil, unitAmountDecimal: unitAmountDecimal, flatAmountDecimal: nil)]
    }

    /// In major units, given a unit's price in Stripe's minor units.
    fileprivate func cost(of count: Decimal, at unitPrice: String) throws -> DecimalAmount {
        // Stripe departs from ISO 4217 for these: https://docs.stripe.com/currencies#special-cases
        let special = ["isk": 2, "ugx": 2, "mga": 0][currency]
        guard let digitCount = special ?? Currency(rawValue: currency.uppercased())?.digitCount,
            let minor = Decimal(string: unitPrice),
            let amount = DecimalAmount(rawValue: (minor * count / pow(Decimal(10), digitCount)).description)
        else { throw PaymentError.refused("\(id) has an amount that no plan can have: \(unitPrice).") }
        return amount
    }
}

extension StripeMeter {
    /// Why Stripe would refuse or drop Laurel's events.
    fileprivate var problem: String? {
        if status != "active" { return "is inactive" }
        if eventTimeWindow != nil { return "must take raw events, not pre-aggregated ones" }
        return customerMapping.eventPayloadKey == "stripe_customer_id" && valueSettings.eventPayloadKey == "value"
            ? nil : "must use the payload keys stripe_customer_id and value"
    }
}
