/// The sums of a project's players on one day, or an addition to them.
package struct DaySums: Hashable, Sendable {
    package var players = 0
    /// Those for whom it was the first day.
    package var new = 0
    /// By how many the players of the last 7 and 28 days differ from those of the day before. As differences, a player
    /// changes two days and not 28.
    package var weekChange = 0
    package var monthChange = 0
    private var back = SIMD3<Int>.zero

    package static let returnDays = [1, 7, 28]

    package init() {}

    /// How many of the new players played exactly `days` days later. Precondition: it is one of `returnDays`.
    package subscript(backAfter days: Int) -> Int {
        get { back[Self.returnDays.firstIndex(of: days)!] }
        set { back[Self.returnDays.firstIndex(of: days)!] = newValue }
    }

    package static func += (sum: inout DaySums, other: DaySums) {
        sum.players += other.players
        sum.new += other.new
        sum.weekChange += other.weekChange
        sum.monthChange += other.monthChange
        sum.back &+= other.back
    }
}

/// A time for which the scores of a leaderboard or a project are counted.
package struct ScoreSpan: Hashable, Sendable {
    /// The numbers are stored.
    package enum Step: Int, Sendable {
        case minute = 0
        case hour = 1
        case day = 2
    }

    package var step: Step
    /// Steps since 1970. Hours and days are those of the project's clocks, minutes those of UTC.
    package var start: Int
    package var project: String
    /// Empty for the whole project.
    package var leaderboard: String

    package init(_ step: Step, _ start: Int, project: String, leaderboard: String = "") {
        self.step = step
        self.start = start
        self.project = project
        self.leaderboard = leaderboard
    }
}

package struct ScoreSums: Hashable, Sendable {
    package var scores: Int
    /// The scores that changed an entry.
    package var changes: Int
    package var newEntries: Int
    /// The scores of the busiest minute. Only of a whole project.
    package var peak: Int

    package init(scores: Int = 0, changes: Int = 0, newEntries: Int = 0, peak: Int = 0) {
        self.scores = scores
        self.changes = changes
        self.newEntries = newEntries
        self.peak = peak
    }

    package static func += (sum: inout ScoreSums, other: ScoreSums) {
        sum.scores += other.scores
        sum.changes += other.changes
        sum.newEntries += other.newEntries
        sum.peak = max(sum.peak, other.peak)
    }
}
