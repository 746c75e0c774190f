package import Leaderboards

/// The parts of a leaderboard's definition that decide how a file is read.
package struct BoardShape: Sendable {
    package struct Column: Sendable {
        let name: String
        let format: Notation.Format?
        let isAscending: Bool
        let isCount: Bool

        package init(name: String, format: Notation.Format?, isAscending: Bool, isCount: Bool) {
            (self.name, self.format, self.isAscending, self.isCount) = (name, format, isAscending, isCount)
        }

        /// From the format, or from a name such as `lap_ms`.
        var unit: DurationUnit? {
            if format == .seconds { return .seconds }
            if format == .milliseconds { return .milliseconds }
            return switch name.lowercased().split(whereSeparator: { !$0.isLetter }).last {
            case "seconds", "secs": .seconds
            case "milliseconds", "millis", "ms": .milliseconds
            default: nil
            }
        }
    }

    /// A level that was declared, played or cleared.
    package struct Level: Sendable {
        package let clearedAt: Timestamp?
        /// Of all time. Nil if that ranking wasn't read.
        package let playerCount: Int?

        package init(clearedAt: Timestamp?, playerCount: Int? = nil) {
            (self.clearedAt, self.playerCount) = (clearedAt, playerCount)
        }
    }

    let columns: [Column]
    /// Without a tournament's cohort, which Laurel assigns.
    let dimensions: [String]
    /// The run dimensions, beginning with that of the standings.
    package let levelDimensions: [String]
    let standingsDimension: String?
    package var levels: [RowLevel: Level] = [:]

    package init(columns: [Column], dimensions: [String], runDimensions: Set<String>, standingsDimension: String?) {
        (self.columns, self.dimensions, self.standingsDimension) = (columns, dimensions, standingsDimension)
        let all = dimensions.filter(runDimensions.contains)
        levelDimensions = all.filter { $0 == standingsDimension } + all.filter { $0 != standingsDimension }
    }

    package init(_ definition: LeaderboardDefinition) {
        self.init(
            columns: definition.columns.enumerated().map {
                Column(
                    name: $1.name, format: definition.notations[$0]?.format, isAscending: $1.order == .ascending,
                    isCount: $1.operator == .count)
            }, dimensions: definition.dimensions.filter { !definition.isCohort($0) },
            runDimensions: definition.runDimensions, standingsDimension: definition.contest.standings?.dimension)
    }

    /// Whether a row is dated before the last clear of one of its levels, as far as those are listed.
    package func isBeforeClear(_ row: ScoreRow) -> Bool {
        guard let time = row.at else { return false }
        return row.levels.contains { levels[$0]?.clearedAt.map { time <= $0 } == true }
    }
}
