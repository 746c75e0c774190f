/// The amounts that a tenant plans to spend or use in a month. It warns, and refuses nothing. Stored as JSON.
package struct MonthlyBudget: Hashable, Sendable, Codable {
    package enum Limit: Hashable, Sendable, Codable {
        /// In the currency of the statement.
        case money(amount: DecimalAmount)
        case usage(meter: Meter, quantity: Int64)
    }

    package var limit: Limit
    /// At which to warn, rising.
    package var percents: [Int]

    package static let usualPercents = [50, 80, 100]

    package init(_ limit: Limit, percents: [Int] = usualPercents) {
        self.limit = limit
        self.percents = percents
    }

    /// Nil for money.
    package var meter: Meter? {
        if case .usage(let meter, _) = limit { meter } else { nil }
    }
}

/// How much of a budget, or of a plan's limit, is used.
package struct Consumption: Hashable, Sendable {
    /// Nil for money, in minor units.
    package let meter: Meter?
    package let used: Int64
    package let limit: Int64
    /// The highest of the percents that it has reached.
    package let reached: Int?

    package init(_ meter: Meter?, used: Int64, of limit: Int64, percents: [Int]) {
        self.meter = meter
        self.used = used
        self.limit = limit
        reached = percents.last { Int128(used) * 100 >= Int128(limit) * Int128($0) }
    }
}

/// A tenant's month.
package struct Account: Hashable, Sendable {
    package let tenant: String
    package let usage: MonthUsage
    /// Nil if the month has no prices.
    package let statement: Statement?
    package let budgets: [MonthlyBudget]

    package init(tenant: String, _ usage: MonthUsage, _ statement: Statement?, _ budgets: [MonthlyBudget]) {
        self.tenant = tenant
        self.usage = usage
        self.statement = statement
        self.budgets = budgets
    }

    /// Nil for money in a month without prices.
    package func consumption(of budget: MonthlyBudget) -> Consumption? {
        switch budget.limit {
        case .money(let amount):
            statement.map {
                Consumption(nil, used: $0.total, of: $0.currency.minorUnits(of: amount), percents: budget.percents)
            }
        case .usage(let meter, let quantity):
            Consumption(meter, used: usage.current[meter], of: quantity, percents: budget.percents)
        }
    }

    /// The amount owed at the end of each day of the month, in minor units.
    package var course: [Int64] {
        var running = Quantities()
        return usage.parts.map { part in
            running += part ?? Quantities()
            return statement?.prices.total(of: running) ?? 0
        }
    }
}
