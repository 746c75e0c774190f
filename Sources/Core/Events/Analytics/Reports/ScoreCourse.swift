package import Formats
import Leaderboards

/// The scores of a project or a leaderboard, hour by hour or day by day.
package struct ScoreCourse: Sendable {
    package let first: ScoreSpan
    /// Of the first span and those that follow it.
    package let sums: [ScoreSums]

    package init(from first: ScoreSpan, _ sums: [ScoreSums]) {
        self.first = first
        self.sums = sums
    }

    package var sheet: Sheet {
        Sheet(
            ["start", "scores", "changes", "new_entries", "peak_per_minute"],
            rows: zip(first.start..., sums).map { start, sum in
                [
                    name(of: start), .integer(sum.scores), .integer(sum.changes), .integer(sum.newEntries),
                    first.leaderboard.isEmpty ? .integer(sum.peak) : .null,
                ]
            })
    }

    /// `2026-11-23`, or `2026-11-23T14:00`.
    private func name(of start: Int) -> JSONValue {
        if first.step == .day { return .day(start) }
        let time = CivilTime(Timestamp(seconds: Int64(start) * 3600))
        return .string("\(time.date)T\(time.timeOfDay)")
    }
}

/// Whether a leaderboard gets more scores or fewer. Weeks are whole days, so today is in neither.
package struct BoardTrend: Hashable, Sendable {
    package var leaderboard: String
    package var today: Int
    /// The seven days up to yesterday, and the seven before.
    package var week: Int
    package var weekBefore: Int

    /// With fewer scores in a week, half as many in the next can be chance.
    private static let notableCount = 50

    package init(_ leaderboard: String, today: Int = 0, week: Int = 0, weekBefore: Int = 0) {
        self.leaderboard = leaderboard
        self.today = today
        self.week = week
        self.weekBefore = weekBefore
    }

    /// In percent.
    package var change: Double? { percent(week - weekBefore, of: weekBefore) }
    package var isDying: Bool { weekBefore >= Self.notableCount && 2 * week < weekBefore }
}

extension Sheet {
    package init(_ trends: [BoardTrend]) {
        self.init(
            ["leaderboard", "today", "last_7d", "previous_7d", "change_percent", "dying"],
            rows: trends.map { trend in
                [
                    .string(trend.leaderboard), .integer(trend.today), .integer(trend.week), .integer(trend.weekBefore),
                    trend.change.map(JSONValue.decimal) ?? .null, .boolean(trend.isDying),
                ]
            })
    }
}
