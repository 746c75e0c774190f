package import Formats
import Leaderboards

/// A project's active and returning players, computed from the sums of its days.
package struct PlayerCourse: Sendable {
    private let sums: [Int: DaySums]

    /// - Parameter sums: of all days since the project began
    package init(_ sums: [Int: DaySums]) { self.sums = sums }

    /// Everybody who has ever played.
    package var playerCount: Int { sums.values.reduce(0) { $0 + $1.new } }

    package struct Day: Hashable, Sendable {
        package let number: Int
        package let players: Int
        /// Of the 7 and the 28 days that end with it.
        package let weekPlayers: Int
        package let monthPlayers: Int
        package let new: Int

        package var returning: Int { players - new }
    }

    package func days(_ range: ClosedRange<Int>) -> [Day] {
        var running = DaySums()
        for (day, sum) in sums where day < range.lowerBound { running += sum }
        return range.map { day in
            let own = sums[day] ?? DaySums()
            running += own
            return Day(
                number: day, players: own.players, weekPlayers: running.weekChange, monthPlayers: running.monthChange,
                new: own.new)
        }
    }

    /// The players who began on some days.
    package struct Cohort: Hashable, Sendable {
        package let start: Int
        package let players: Int
        /// How many came back after each of `DaySums.returnDays`. Nil until that day is over for all of them.
        package let back: [Int?]

        /// In percent, with one digit.
        package var shares: [Double?] { back.map { $0.flatMap { percent($0, of: players) } } }
    }

    package func cohort(_ days: ClosedRange<Int>, today: Int) -> Cohort {
        var sum = DaySums()
        for day in days { sum += sums[day] ?? DaySums() }
        let back = DaySums.returnDays.map { days.upperBound + $0 < today ? sum[backAfter: $0] : nil }
        return Cohort(start: days.lowerBound, players: sum.new, back: back)
    }

    /// One for each day, or for each week from Monday that has one of the days.
    package func cohorts(_ range: ClosedRange<Int>, byWeeks: Bool, today: Int) -> [Cohort] {
        guard byWeeks else { return range.map { cohort($0...$0, today: today) } }
        let monday = ISOWeek(containing: CivilDate(dayNumber: range.lowerBound)).monday.dayNumber
        return stride(from: monday, through: range.upperBound, by: 7).map { cohort($0...$0 + 6, today: today) }
    }
}

/// With one digit. Nil for a part of nothing.
func percent(_ part: Int, of whole: Int) -> Double? {
    whole > 0 ? (Double(part) * 1000 / Double(whole)).rounded() / 10 : nil
}

extension Sheet {
    package init(_ days: [PlayerCourse.Day]) {
        self.init(
            ["day", "players", "new", "returning", "players_7d", "players_28d"],
            rows: days.map { day in
                let counts = [day.players, day.new, day.returning, day.weekPlayers, day.monthPlayers]
                return [JSONValue.day(day.number)] + counts.map { JSONValue.integer($0) }
            })
    }

    package init(_ cohorts: [PlayerCourse.Cohort]) {
        self.init(
            ["start", "players"] + DaySums.returnDays.flatMap { ["back_\($0)d", "percent_\($0)d"] },
            rows: cohorts.map { cohort in
                var row: [JSONValue] = [.day(cohort.start), .integer(cohort.players)]
                for (back, share) in zip(cohort.back, cohort.shares) {
                    row += [.optional(back.map { Int64($0) }), share.map(JSONValue.decimal) ?? .null]
                }
                return row
            })
    }
}
