package import Leaderboards

/// The usage of a tenant's projects in a month.
///
/// Invariant: `parts` add up to `quantities`, exactly.
package struct MonthUsage: Hashable, Sendable {
    package let month: Month
    /// By day, then by project.
    package let days: [MeterDay]

    /// Leaves out days of other months.
    package init(_ month: Month, _ days: [MeterDay]) {
        let range = month.days
        self.month = month
        self.days = days.filter { range.contains($0.day) }.sorted { ($0.day, $0.project) < ($1.day, $1.project) }
    }

    /// The plan by which the month is charged: the last one that the tenant had in it.
    package var plan: String? { days.last?.plan }

    /// Each day's contribution to the month; for a level, its share of the mean. Nil for a day without a reading.
    package var parts: [Quantities?] {
        let sums = sums
        let dayCount = Int64(sums.count)
        var running = Quantities()
        return sums.map { sum in
            guard let sum else { return nil }
            let before = running
            running += sum
            return Quantities { $0.isLevel ? running[$0] / dayCount - before[$0] / dayCount : sum[$0] }
        }
    }

    /// The quantities that are charged. Means are those of all days of the month, rounded down.
    package var quantities: Quantities { parts.reduce(into: Quantities()) { $0 += $1 ?? Quantities() } }

    /// The quantities that limits are compared with: the sums of the month, and the latest levels.
    package var current: Quantities {
        let (all, latest) = (quantities, sums.compactMap(\.self).last ?? Quantities())
        return Quantities { $0.isLevel ? latest[$0] : all[$0] }
    }

    /// The quantities at the month's end, if the rest of it is like the days so far.
    package func forecast(at now: Timestamp) -> Quantities {
        let (all, latest) = (quantities, current)
        guard let first = days.first?.day, let last = days.last?.day else { return all }
        let moment = Double(now.milliseconds) / 86_400_000
        let (gone, left) = (max(1, moment - Double(first)), max(0, Double(month.days.upperBound + 1) - moment))
        return Quantities { meter in
            guard meter.isLevel else { return all[meter] + Int64(Double(all[meter]) * left / gone) }
            return all[meter] + latest[meter] * Int64(month.days.upperBound - last) / Int64(month.days.count)
        }
    }

    package func of(project: String) -> MonthUsage { MonthUsage(month, days.filter { $0.project == project }) }

    /// Of all projects together, for each day of the month.
    private var sums: [Quantities?] {
        let range = month.days
        var sums = [Quantities?](repeating: nil, count: range.count)
        for day in days {
            var sum = sums[day.day - range.lowerBound] ?? Quantities()
            sum += day.quantities
            sums[day.day - range.lowerBound] = sum
        }
        return sums
    }
}
