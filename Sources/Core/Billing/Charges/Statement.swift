package import Leaderboards

/// A tenant's charges for a month: a function of its days and its plan's prices. Stored as JSON when the month is
/// closed, so the names of properties stay.
package struct Statement: Hashable, Sendable, Codable {
    package let tenant: String
    /// The tenant's.
    package let name: String
    package let month: Month
    package let version: PriceVersion
    /// Days on which meters were read.
    package let reportedDayCount: Int
    /// In minor units.
    package let base: Int64
    /// One for each meter.
    package let lines: [Line]
    /// In milliseconds since 1970.
    private var closingTime: Int64?

    package struct Line: Hashable, Sendable, Codable {
        package let meter: Meter
        package let quantity: Int64
        /// In minor units.
        package let amount: Int64
    }

    /// Nil if no meters were read in the month, or if its plan had no prices.
    package init?(tenant: String, name: String, _ usage: MonthUsage, _ list: PriceList) {
        guard let plan = usage.plan, let version = list.version(of: plan, in: usage.month) else { return nil }
        let (prices, quantities) = (version.prices, usage.quantities)
        self.tenant = tenant
        self.name = name
        self.version = version
        month = usage.month
        reportedDayCount = Set(usage.days.map(\.day)).count
        base = prices.currency.minorUnits(of: prices.base)
        lines = Meter.allCases.map {
            Line(meter: $0, quantity: quantities[$0], amount: prices.amount(of: $0, quantities[$0]))
        }
    }

    package var prices: Prices { version.prices }
    package var currency: Currency { prices.currency }
    package var total: Int64 { lines.reduce(base) { $0 + $1.amount } }

    /// Nil while it can change.
    package var closedAt: Timestamp? { closingTime.map { Timestamp(milliseconds: $0) } }

    package func closed(at time: Timestamp) -> Statement {
        var closed = self
        closed.closingTime = time.milliseconds
        return closed
    }
}
