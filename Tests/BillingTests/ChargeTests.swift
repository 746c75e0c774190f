import Billing
import Formats
import Leaderboards
import PageParts
import PortConformance
import Randomness
import Testing

struct ChargeTests {
    private let november = ExampleCharges.november

    private func amount(_ text: String) -> DecimalAmount { DecimalAmount(rawValue: text)! }

    @Test(
        "Anything but digits with one point is no amount",
        arguments: ["", ".", "1.", ".5", "-1", "+1", "1,5", "1e3", "1.2.3", " 1", "１", "1234567890", "0.0000000001"])
    func refused(text: String) { #expect(DecimalAmount(rawValue: text) == nil) }

    @Test(
        "A tier has its first unit and not its end, and a line is rounded once, half up",
        arguments: [(10, 0), (11, 0), (12, 1), (13, 1), (14, 2), (15, 3)] as [(Int64, Int64)])
    func tiers(quantity: Int64, cents: Int64) {
        var prices = ExampleCharges.version.prices
        // 0.4, 0.1 and 0.7 cents a unit.
        let tiers = [(11, "4000"), (12, "1000"), (nil, "7000")].map {
            MeterPrice.Tier(upTo: $0, perMillion: amount($1))
        }
        prices.meters = [MeterPrice(.scores, included: 10, tiers: tiers)]
        #expect(prices.amount(of: .scores, quantity) == cents)
    }

    @Test("The largest price for the largest quantity doesn't overflow")
    func largest() {
        var prices = ExampleCharges.version.prices
        prices.meters[0].tiers[0].perMillion = amount("999999999.999999999")
        #expect(prices.amount(of: .requests, .max) == Currency.minorUnitsMax)
    }

    @Test("The days of a month add up to its statement: as costs, and as events for other services", arguments: 0..<20)
    func parts(seed: Int) throws {
        var random = SplitMix64(seed: UInt64(seed))
        let days = november.days.filter { _ in random.below(5) > 0 }.flatMap { day in
            ["a", "b"].map {
                MeterDay(
                    tenant: "acme", day: day, project: $0, plan: "unlimited",
                    Quantities { _ in Int64(random.below(999)) })
            }
        }
        var version = ExampleCharges.version
        version.prices.base = .zero
        version.prices.meters = Meter.allCases.map {
            MeterPrice($0, included: 0, tiers: version.prices.meters[0].tiers)
        }
        let usage = MonthUsage(november, days)
        let statement = try #require(Statement(tenant: "acme", name: "Acme", usage, PriceList([version])))
        #expect(usage.parts.compactMap(\.self).map(version.prices.total).reduce(0, +) == statement.total)
        func events(_ usage: MonthUsage, at now: Timestamp) -> [JSONValue] {
            Collector.cloudEvents.events(
                of: Account(tenant: "acme", usage, nil, []), customer: "c", days: november.days, at: now)
        }
        let all = events(usage, at: november.closesAt)
        for line in statement.lines {
            var sum: Int64 = 0
            for event in all where event["type"] == .string("laurel_\(line.meter.rawValue)") {
                if case .integer(let value)? = event["data"]?["value"] { sum += value }
            }
            #expect(sum == line.quantity)
            #expect(sum == days.reduce(0) { $0 + $1.quantities[line.meter] } / (line.meter.isLevel ? 30 : 1))
        }
        // What was handed over in the middle of the month is the same at its end.
        let middle = november.days.lowerBound + 15
        let early = events(MonthUsage(november, days.filter { $0.day <= middle }), at: Timestamp(day: middle))
        #expect(!early.isEmpty && all.starts(with: early))
    }

    @Test("A tenant's name stays text on an invoice, and a PDF is refused rather than garbled")
    func names() throws {
        var version = ExampleCharges.version
        version.prices.issuer = ["月桂樹"]
        let usage = MonthUsage(
            november,
            [MeterDay(tenant: "a", day: november.days.lowerBound, project: "p", plan: version.plan, Quantities())])
        let invoice = Invoice(try #require(Statement(tenant: "a", name: "<script>", usage, PriceList([version]))))
        #expect(invoice.page.text.contains("&lt;script&gt;") && invoice.page.text.contains("月桂樹"))
        #expect(invoice.pdf == nil)
    }
}
