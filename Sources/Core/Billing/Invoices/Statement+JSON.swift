import Cryptography
package import Formats
import Leaderboards

extension Statement {
    /// The members that `digest` covers. The bytes of a closed statement never change, so neither may this.
    private var content: [JSONValue.Member] {
        [
            .init("tenant", .string(tenant)), .init("name", .string(name)), .init("month", .string(month.description)),
            .init("plan", .string(version.plan)), .init("prices_version", .integer(version.number)),
            .init("currency", .string(currency.rawValue)), .init("days_reported", .integer(reportedDayCount)),
            .init("base", .string(currency.text(base))), .init("base_minor", .integer(base)),
            .init("lines", .array(lines.map { json(of: $0) })),
            .init("total", .string(currency.text(total))), .init("total_minor", .integer(total)),
        ]
    }

    /// SHA-256 of the JSON without `state`, `closed_at` and `hash`, in hexadecimal.
    package var digest: String {
        SHA256.digest(of: Array(JSONValue.object(content).description.utf8)).bytes.hexadecimal
    }

    package var json: JSONValue {
        .object(
            content + [
                .init("state", .string(state)), .init("closed_at", .optional(closedAt?.description)),
                .init("hash", .string(digest)),
            ])
    }

    fileprivate var state: String { closedAt == nil ? "open" : "closed" }

    private func json(of line: Line) -> JSONValue {
        let price = prices[line.meter]
        let tiers: [JSONValue] = (price?.shares(of: line.quantity) ?? []).map { share in
            [
                "from": .integer(share.from), "up_to": .optional(share.tier.upTo), "quantity": .integer(share.quantity),
                "per_million": .string(share.tier.perMillion.rawValue),
            ]
        }
        return [
            "meter": .string(line.meter.rawValue), "quantity": .integer(line.quantity),
            "included": .optional(price?.included),
            "tiers": .array(tiers), "amount": .string(currency.text(line.amount)),
            "amount_minor": .integer(line.amount),
        ]
    }

    /// The amounts add up to the total.
    package var sheet: Sheet {
        func row(_ item: String, _ quantity: Int64?, _ included: Int64?, _ amount: Int64) -> [JSONValue] {
            [
                .string(tenant), .string(month.description), .string(item), .optional(quantity), .optional(included),
                .string(currency.text(amount)), .string(currency.rawValue),
            ]
        }
        return Sheet(
            ["tenant", "month", "item", "quantity", "included", "amount", "currency"],
            rows: [row("base", nil, nil, base)]
                + lines.map { row($0.meter.rawValue, $0.quantity, prices[$0.meter]?.included, $0.amount) })
    }
}

extension Sheet {
    package init(_ statements: [Statement]) {
        self.init(
            ["tenant", "name", "month", "plan", "state", "total", "currency"],
            rows: statements.map {
                [
                    $0.tenant, $0.name, $0.month.description, $0.version.plan, $0.state, $0.currency.text($0.total),
                    $0.currency.rawValue,
                ]
                .map(JSONValue.string)
            })
    }
}
