import Billing
import Formats
import UseCases

extension Prices {
    private static let tierCountMax = 20
    static let quantityMax: Int64 = 1 << 53

    /// Nil if something is invalid, which is reported.
    static func read(_ reader: ObjectReader) -> Prices? {
        let currency = reader.parsed(
            "currency", required: true, "Expected a code of ISO 4217, such as EUR.", Currency.init)
        let base = reader.amount("base") ?? .zero
        let table = reader.object("meters")
        let meters = Meter.allCases.compactMap { meter in table?.object(meter.rawValue).map { price(of: meter, $0) } }
        table?.end()
        let issuer = reader.texts("issuer", countMax: 10, byteCountMax: 200) { line in
            line.unicodeScalars.contains { $0.properties.generalCategory == .control }
                ? "A line has no control characters." : nil
        }
        return currency.map { Prices(currency: $0, base: base, meters: meters, issuer: issuer ?? []) }
    }

    private static func price(of meter: Meter, _ reader: ObjectReader) -> MeterPrice {
        var price = MeterPrice(meter, included: reader.integer("included", in: 0...quantityMax) ?? 0, tiers: [])
        let elements = reader.elements("tiers", countMax: tierCountMax, required: true)
        if elements?.isEmpty == true {
            reader.findings.add(reader.field("tiers"), .value, "At least one tier is required.")
        }
        var start = price.included
        for (path, value) in elements ?? [] {
            let (tier, isLast) = (ObjectReader(value, at: path, reader.findings), path == elements?.last?.path)
            let end = tier.integer("up_to", in: 1...quantityMax, required: !isLast)
            if end != nil, isLast {
                tier.findings.add(
                    tier.field("up_to"), .value, "The last tier has no end, so that everything has a price.")
            } else if let end, end <= start {
                tier.findings.add(tier.field("up_to"), .range, "The tier begins at \(start), and must end later.")
            }
            price.tiers.append(
                MeterPrice.Tier(upTo: end, perMillion: tier.amount("per_million", required: true) ?? .zero))
            start = end ?? start
            tier.end()
        }
        reader.end()
        return price
    }
}

extension PriceVersion: AdminDocument {
    var json: JSONValue {
        let meters = prices.meters.map { price in
            let tiers: [JSONValue] = price.tiers.map {
                ["up_to": .optional($0.upTo), "per_million": .string($0.perMillion.rawValue)]
            }
            return JSONValue.Member(
                price.meter.rawValue, ["included": .integer(price.included), "tiers": .array(tiers)])
        }
        return [
            "plan": .string(plan), "version": .integer(number), "from": .string(from.description),
            "currency": .string(prices.currency.rawValue), "base": .string(prices.base.rawValue),
            "meters": .object(meters),
            "issuer": .strings(prices.issuer),
        ]
    }
}

extension MonthlyBudget {
    /// At most one for money, and one for each meter.
    static func read(_ reader: ObjectReader, _ name: String) -> [MonthlyBudget] {
        var budgets: [MonthlyBudget] = []
        for (path, value) in reader.elements(name, countMax: Meter.allCases.count + 1, required: true) ?? [] {
            guard let budget = read(ObjectReader(value, at: path, reader.findings)) else { continue }
            if budgets.contains(where: { $0.meter == budget.meter }) {
                reader.findings.add(path, .value, "There is another budget for the same.")
            }
            budgets.append(budget)
        }
        return budgets
    }

    private static func read(_ reader: ObjectReader) -> MonthlyBudget? {
        defer { reader.end() }
        let marks = reader.elements("warn_at", countMax: 10)?.compactMap { path, value -> Int? in
            if case .integer(let percent) = value, 1...1000 ~= percent { return Int(percent) }
            reader.findings.add(path, .range, "Whole percents from 1 to 1000 are allowed.")
            return nil
        }
        let percents = Set(marks ?? usualPercents).sorted()
        guard reader.has("meter") else {
            let amount = reader.amount("amount", required: true)
            if amount == .zero { reader.findings.add(reader.field("amount"), .range, "A budget is more than 0.") }
            return amount.map { MonthlyBudget(.money(amount: $0), percents: percents) }
        }
        let meter = reader.choice("meter", of: Meter.self, required: true)
        guard let quantity = reader.integer("quantity", in: 1...Prices.quantityMax, required: true), let meter else {
            return nil
        }
        return MonthlyBudget(.usage(meter: meter, quantity: quantity), percents: percents)
    }
}

extension ObjectReader {
    func month(_ name: String) -> Month? { parsed(name, "A month is written as 2026-11.") { Month($0) } }

    fileprivate func amount(_ name: String, required: Bool = false) -> DecimalAmount? {
        let form = "An amount is a string such as \"0.25\": with a point, no sign, and up to nine digits on each side."
        return parsed(name, required: required, form, DecimalAmount.init)
    }

    /// - Parameter form: what to say of anything but a string that `value` takes
    fileprivate func parsed<Value>(_ name: String, required: Bool = false, _ form: String, _ value: (String) -> Value?)
        -> Value?
    {
        guard let found = take(name, required: required) else { return nil }
        if case .string(let text) = found, let value = value(text) { return value }
        findings.add(field(name), found.kind == .string ? .value : .type, form)
        return nil
    }
}
