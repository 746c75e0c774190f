import AdminUseCases
import Billing
import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import UseCases

/// The parts of the page Plan that are about money.
extension PlanPage {
    func costs(_ account: Account, _ statement: Statement, before: Account, _ rule: String) -> HTML {
        let (month, currency) = (statement.month, statement.currency)
        let expected = statement.prices.total(of: account.usage.forecast(at: now))
        let comparison: HTML? = account.moneyBudget.map { budget in
            let excess = expected - currency.minorUnits(of: budget.amount)
            return excess > 0
                ? ", <strong>\(currency.words(excess))&nbsp;more</strong> than your budget" : ", within your budget"
        }
        let course = account.course.prefix(now.day - month.days.lowerBound + 1)
        let earlier = before.statement?.currency == currency ? before.course : []
        let steps = 0..<month.days.count
        func name(_ step: Int) -> String { Words.shortDay(Timestamp(day: month.days.lowerBound + step)) }
        let figures = Charts.table(
            of: "costs", caption: "Cost at the end of each day", columns: ["Day", month.name, month.previous.name],
            rows: steps.map { step in
                [name(step)] + [course, earlier[...]].map { step < $0.count ? currency.words($0[step]) : "–" }
            })
        let chart = Charts.landscape(
            "costs", before: steps.map { Double(earlier.prefix($0 + 1).last ?? 0) }, now: course.map { Double($0) },
            ticks: [4, 11, 18, 25].map { ($0, name($0)) },
            "Cumulative cost in \(month.name), compared with \(month.previous.name): \(currency.words(statement.total)) so far."
        )
        return """
            <header class="field"><div class="wide">
              <h1 class="say">\(month.name) will cost about <strong>\(currency.words(expected))</strong>\(comparison).</h1>
              <p class="also">Month to date: <strong>\(currency.words(statement.total))</strong>\(subscription.status == nil ? "" : ", before any proration"). \(rule)</p>\(figures)</div>
              \(chart)</header>
            """
    }

    func lines(of statement: Statement, _ plan: Plan) -> HTML {
        let currency = statement.currency
        let rows: [HTML] = statement.lines.map { line in
            let note: HTML? = line.meter.isLevel ? " <small>daily average</small>" : nil
            let included: HTML =
                switch statement.prices[line.meter]?.included {
                case nil: "<small>free</small>"
                case 0?: "<small>none included</small>"
                case let count?:
                    "\(Charts.share(Double(line.quantity), of: Double(count)))<small>\(line.meter.words(count)) included</small>"
                }
            return """
                <tr><th scope="row">\(line.meter.name)\(note)</th><td class="num">\(line.meter.words(line.quantity))</td>\
                <td class="extra">\(included)</td><td class="num">\(line.amount == 0 ? "–" : currency.words(line.amount))</td></tr>
                """
        }
        return """
            <section aria-labelledby="what"><h2 id="what">Cost breakdown</h2><table class="list">
              <thead><tr><th scope="col">All projects, month to date</th><th scope="col" class="num">Used</th><th scope="col" class="extra strip">Included usage</th><th scope="col" class="num">Cost</th></tr></thead>
              <tbody>\(rows)</tbody>
              <tfoot><tr><th scope="row">\(plan.name) plan, base fee</th><td></td><td class="extra"></td><td class="num">\(currency.words(statement.base))</td></tr>
              <tr class="total"><th scope="row">Total</th><td></td><td class="extra"></td><td class="num">\(currency.words(statement.total))</td></tr></tfoot></table></section>
            """
    }

    // MARK: Statements

    func table(_ statements: [Statement]) -> HTML? {
        if statements.isEmpty { return nil }
        let rows: [HTML] = statements.map { statement in
            let address = "\(home)/plan/\(statement.month)"
            let name = "\(statement.month.name) \(statement.month.start.year)"
            let badge: HTML? = statement.closedAt == nil ? " <span class=\"badge\">open</span>" : nil
            let files: [HTML] = ["PDF", "CSV"].map {
                " <a class=\"quiet\" href=\"\(address).\($0.lowercased())\">\($0)<span class=\"unseen\"> of \(name)</span></a>"
            }
            return
                "<tr><th scope=\"row\"><a href=\"\(address)\">\(name)</a>\(badge)</th><td class=\"num\">\(statement.currency.words(statement.total))</td><td class=\"act\">\(files)</td></tr>"
        }
        return """
            <section aria-labelledby="statements"><h2 id="statements">Statements</h2>\(dataTable(rows, "Month", .number("Amount"), ColumnHeading("Download", kind: "act")))
              <p class="small soft">Statements are finalised two days after the month ends.\(subscription.customer == nil ? "" : " You pay Stripe’s invoices, which can differ in a month with a plan change.")</p></section>
            """
    }

    // MARK: The budget

    func budget(_ account: Account, _ statement: Statement, _ project: Project) -> HTML? {
        guard may(.manage) else { return nil }
        let mistake = mistake(if: form.has("budget"))
        let saved = account.moneyBudget?.percents ?? MonthlyBudget.usualPercents
        let chosen = mistake.isMade ? Self.percents(in: mistake.typed) : saved
        let amount = mistake.isMade ? mistake.typed["budget"] : account.moneyBudget?.amount.rawValue
        let marks: [HTML] = Set(MonthlyBudget.usualPercents + saved + chosen).sorted().map {
            "<label><input type=\"checkbox\" name=\"at\($0)\"\(chosen.contains($0) ? " checked" : "")> \($0)%</label>"
        }
        return """
            <div class="beside"><section aria-labelledby="your-budget"><h2 id="your-budget">Your budget</h2>
              <form class="stack" method="post" action="\(home)/plan">
                \(mistake.input("budget", "Monthly budget in \(statement.currency.rawValue)", amount, "inputmode=\"decimal\"", hint: "Alerts appear on Today and are sent by webhook. Leave blank for no budget."))
                <fieldset class="choices"><legend>Alert me at</legend>\(marks)</fieldset>
                <button class="button">Save</button></form></section></div>
            """
    }

    static func changeBudget(_ context: RequestContext) async throws -> Response {
        let account = try await context.account()
        var budgets = account.budgets.filter { $0.meter != nil }
        if let text = context.form["budget"]?.filter({ !$0.isWhitespace }), !text.isEmpty {
            // With three digits behind it, nobody knows whether a comma parts thousands.
            let isDecimalComma = text.suffix(3).contains(",")
            guard let amount = DecimalAmount(rawValue: isDecimalComma ? text.replacing(",", with: ".") : text),
                amount != .zero
            else {
                throw AdminProblem(
                    .invalidFields,
                    "Enter an amount above 0 without thousands separators, such as 1200 or 49.50.")
            }
            budgets.insert(MonthlyBudget(.money(amount: amount), percents: percents(in: context.form)), at: 0)
        }
        try await context.admin.setBudgets(budgets, of: context.project.tenant, context.call)
        let marks = (account.moneyBudget?.percents ?? []).map { "&at\($0)=on" }.joined()
        return .redirect(to: "\(context.home)/plan?was=\(account.moneyBudget?.amount.rawValue ?? "")\(marks)")
    }

    func savedBudget() -> HTML? {
        guard query.has("was") else { return nil }
        let fields = [("budget", query["was"] ?? "")] + Self.percents(in: query).map { ("at\($0)", "on") }
        return toast("Budget saved.", undo: button("Undo", to: "\(home)/plan", fields))
    }

    private static func percents(in form: Form) -> [Int] { Array((1...1000).filter { form.has("at\($0)") }.prefix(10)) }
}

extension Account {
    fileprivate var moneyBudget: (amount: DecimalAmount, percents: [Int])? {
        for budget in budgets { if case .money(let amount) = budget.limit { return (amount, budget.percents) } }
        return nil
    }
}
