package import Billing
import Leaderboards

package enum ExampleCharges {
    package static let november = Month("2026-11")!

    /// 29 euros, and a cent for each request beyond ten.
    package static let version = PriceVersion(
        plan: "unlimited", number: 1, from: november,
        Prices(
            currency: Currency(rawValue: "EUR")!, base: DecimalAmount(rawValue: "29")!,
            meters: [
                MeterPrice(
                    .requests, included: 10, tiers: [.init(upTo: nil, perMillion: DecimalAmount(rawValue: "10000")!)])
            ]))

    /// Of project `game` of tenant `acme`, with one key.
    package static func round(
        at time: String, requests: Int64, entries: Int64 = 0, source: String = "eu", isNew: Bool = true
    ) -> MeterRound {
        let totals = Quantities { [.requests: requests, .entries: entries][$0] ?? 0 }
        var reading = MeterRound.Reading(tenant: "acme", project: "game", plan: version.plan, totals)
        (reading.requestsOfKeys, reading.isNew) = (["key_a": requests], isNew)
        return MeterRound(source: source, at: Timestamp(rfc3339: time)!, [reading])
    }

    package static func statement(of tenant: String, requests: Int64) -> Statement {
        let day = MeterDay(
            tenant: tenant, day: november.days.lowerBound, project: "game", plan: version.plan,
            Quantities { $0 == .requests ? requests : 0 })
        return Statement(tenant: tenant, name: "Acme", MonthUsage(november, [day]), PriceList([version]))!.closed(
            at: november.closesAt)
    }
}
