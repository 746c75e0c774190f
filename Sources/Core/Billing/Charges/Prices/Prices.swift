/// The monthly prices of a plan. Stored as JSON, so the names of properties stay.
package struct Prices: Hashable, Sendable, Codable {
    package var currency: Currency
    /// Owed whatever is used.
    package var base: DecimalAmount
    /// A meter without a price is free.
    package var meters: [MeterPrice]
    /// The sender of invoices: lines with name, address and the like.
    package var issuer: [String]

    package init(currency: Currency, base: DecimalAmount, meters: [MeterPrice], issuer: [String] = []) {
        self.currency = currency
        self.base = base
        self.meters = meters
        self.issuer = issuer
    }

    package subscript(meter: Meter) -> MeterPrice? { meters.first { $0.meter == meter } }

    /// In minor units. The tiers of a meter are added exactly, and their sum is rounded once.
    package func amount(of meter: Meter, _ quantity: Int64) -> Int64 {
        let sum = (self[meter]?.shares(of: quantity) ?? []).reduce(Int128(0)) {
            $0 + Int128($1.quantity) * Int128($1.tier.perMillion.billionths)
        }
        return currency.minorUnits(of: sum, digitCount: DecimalAmount.digitCount + 6)
    }

    package func total(of quantities: Quantities) -> Int64 {
        Meter.allCases.reduce(currency.minorUnits(of: base)) { $0 + amount(of: $1, quantities[$1]) }
    }
}

/// Units are numbered from 0, and each has the price of its tier `[from, upTo)`.
///
/// Invariant: the first tier begins at `included`, each other where the last one ends, and only the last has no end.
package struct MeterPrice: Hashable, Sendable, Codable {
    package var meter: Meter
    package var included: Int64
    package var tiers: [Tier]

    package struct Tier: Hashable, Sendable, Codable {
        package var upTo: Int64?
        package var perMillion: DecimalAmount

        package init(upTo: Int64?, perMillion: DecimalAmount) {
            self.upTo = upTo
            self.perMillion = perMillion
        }
    }

    package init(_ meter: Meter, included: Int64, tiers: [Tier]) {
        self.meter = meter
        self.included = included
        self.tiers = tiers
    }

    /// The tiers that a quantity reaches, and how much of it is in each.
    package func shares(of quantity: Int64) -> [(from: Int64, tier: Tier, quantity: Int64)] {
        zip([included] + tiers.compactMap(\.upTo), tiers).prefix { from, _ in from < quantity }.map { from, tier in
            (from, tier, min(quantity, tier.upTo ?? quantity) - from)
        }
    }
}

/// Prices of a plan from a month on. Versions are added, and never changed.
package struct PriceVersion: Hashable, Sendable, Codable {
    package var plan: String
    /// From 1.
    package var number: Int
    package var from: Month
    package var prices: Prices

    package init(plan: String, number: Int, from: Month, _ prices: Prices) {
        self.plan = plan
        self.number = number
        self.from = from
        self.prices = prices
    }
}

/// The versions of some plans.
package struct PriceList: Hashable, Sendable {
    private let plans: [String: [PriceVersion]]

    package init(_ versions: [PriceVersion]) {
        plans = Dictionary(grouping: versions.sorted { $0.number < $1.number }, by: \.plan)
    }

    /// The oldest first.
    package func versions(of plan: String) -> [PriceVersion] { plans[plan] ?? [] }

    /// The newest of those that have begun.
    package func version(of plan: String, in month: Month) -> PriceVersion? {
        versions(of: plan).last { $0.from <= month }
    }

    /// When another version may begin. Prices don't change in a month that has begun, unless it is the plan's first
    /// with any: a mistake in the first prices can be corrected.
    package func earliestChange(of plan: String, in month: Month) -> Month {
        version(of: plan, in: month.previous) == nil ? month : month.next
    }
}
