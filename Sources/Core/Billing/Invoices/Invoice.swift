import Leaderboards
package import PageParts

/// A statement in words, as a page and a PDF show it.
package struct Invoice: Sendable {
    let statement: Statement

    package init(_ statement: Statement) { self.statement = statement }

    package var number: String { "\(statement.tenant)-\(statement.month)" }
    package var title: String {
        "\(statement.closedAt == nil ? "Draft invoice" : "Invoice") for \(statement.month.name) \(statement.month.start.year)"
    }

    struct Row {
        var name: String
        /// How the amount comes about.
        var notes: [String] = []
        var quantity = ""
        var amount: String
    }

    var facts: [(name: String, value: String)] {
        [
            ("Number", number), ("Date", statement.closedAt.map(Words.date) ?? "Not finalised"),
            ("Period", "1 to \(Words.date(Timestamp(day: statement.month.days.upperBound))), UTC"),
        ]
    }

    var rows: [Row] {
        let currency = statement.currency
        return [Row(name: "Plan", notes: [statement.version.plan], amount: currency.figure(statement.base))]
            + statement.lines.map { line in
                Row(
                    name: line.meter.name + (line.meter.isLevel ? ", daily average" : ""), notes: notes(on: line),
                    quantity: line.meter.words(line.quantity), amount: currency.figure(line.amount))
            }
    }

    var total: Row { Row(name: "Total, before taxes", amount: statement.currency.figure(statement.total)) }

    var remarks: [String] {
        [
            "Usage was recorded on \(statement.reportedDayCount) of \(statement.month.days.count) days.",
            "Price version \(statement.version.number). Statement \(statement.digest.prefix(16)).",
        ]
    }

    private func notes(on line: Statement.Line) -> [String] {
        guard let price = statement.prices[line.meter] else { return ["free"] }
        return (price.included > 0 ? ["\(line.meter.words(price.included)) included"] : [])
            + price.shares(of: line.quantity).map {
                "\(line.meter.words($0.quantity)) at \(line.meter.rate($0.tier, in: statement.currency))"
            }
    }

    /// Everything but the title, with the classes of the dashboard's style sheet.
    package var html: HTML {
        func cells(_ row: Row) -> HTML {
            let notes: [HTML] = row.notes.map { " <small>\($0)</small>" }
            return
                "<th scope=\"row\">\(row.name)\(notes)</th><td class=\"num\">\(row.quantity)</td><td class=\"num\">\(row.amount)</td>"
        }
        let lines: [HTML] = statement.prices.issuer.map { "<bdi>\($0)</bdi><br>" }
        let issuer: HTML? = lines.isEmpty ? nil : "<div><dt>From</dt><dd>\(lines)</dd></div>"
        let facts: [HTML] = facts.map { "<div><dt>\($0.name)</dt><dd>\($0.value)</dd></div>" }
        let rows: [HTML] = rows.map { "<tr>\(cells($0))</tr>" }
        return """
            <dl class="facts">\(issuer)<div><dt>To</dt><dd><bdi>\(statement.name)</bdi></dd></div>\(facts)</dl>
            <table class="list"><thead><tr><th scope="col">Item</th><th scope="col" class="num">Quantity</th><th scope="col" class="num">\(statement.currency.rawValue)</th></tr></thead>
            <tbody>\(rows)</tbody><tfoot><tr class="total">\(cells(total))</tr></tfoot></table>
            <p class="small soft">\(remarks.joined(separator: " "))</p>
            """
    }

    /// A document that needs no other file, to be printed or sent by mail.
    package var page: HTML {
        """
        <!doctype html>
        <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
        <title>\(title)</title>
        <style>
        body { font: 11pt/1.5 system-ui, sans-serif; color: #111; background: #fff; max-width: 42em; margin: 3em auto; padding: 0 1em; }
        dl { display: grid; grid-template-columns: 6em 1fr; gap: .3em; margin: 2em 0; }
        dl div { display: contents; }
        dd { margin: 0; overflow-wrap: anywhere; }
        table { width: 100%; border-collapse: collapse; }
        th, td { padding: .5em 0; border-bottom: 1px solid #ccc; text-align: start; vertical-align: top; font-weight: 400; }
        small { display: block; }
        dt, small, thead, .soft { color: #555; }
        .num { text-align: end; font-variant-numeric: tabular-nums; }
        .total > * { font-weight: 700; border: 0; }
        </style></head>
        <body><main><h1>\(title)</h1>
        \(html)
        </main></body></html>

        """
    }
}

extension Month {
    /// November
    package var name: String { Words.month(start.month) }
}

extension Meter {
    package var name: String {
        switch self {
        case .requests: "Requests"
        case .scores: "Scores"
        case .entries: "Entries"
        case .storedBytes: "Storage"
        case .webhooks: "Webhooks"
        }
    }

    /// 1,204, or 1.9 GiB
    package func words(_ quantity: Int64) -> String {
        self == .storedBytes ? Words.size(Int(quantity)) : Words.number(Int(quantity))
    }

    /// 0.4 EUR per million, or 0.25 EUR per GiB
    package func rate(_ tier: MeterPrice.Tier, in currency: Currency) -> String {
        if self == .storedBytes, let price = tier.perMillion.perGibibyte { return "\(price) \(currency) per GiB" }
        return "\(tier.perMillion) \(currency) per million"
    }
}

extension Currency {
    /// 1,204.50
    func figure(_ minorUnits: Int64) -> String {
        let text = text(minorUnits)
        let whole = text.prefix { $0 != "." }
        return Words.number(Int(whole) ?? 0) + text.dropFirst(whole.count)
    }

    /// €1,204.50, or 1,204.50 NOK
    package func words(_ minorUnits: Int64) -> String {
        guard let sign = ["EUR": "€", "GBP": "£", "USD": "$"][rawValue] else { return "\(figure(minorUnits)) \(self)" }
        return sign + figure(minorUnits)
    }
}
