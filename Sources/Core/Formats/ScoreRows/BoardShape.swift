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

    let columns: [Column]
    /// Without a tournament's cohort, which Laurel assigns.
    let dimensions: [String]

    package init(columns: [Column], dimensions: [String]) { (self.columns, self.dimensions) = (columns, dimensions) }

    package init(_ definition: LeaderboardDefinition) {
        columns = definition.columns.enumerated().map {
            Column(
                name: $1.name, format: definition.notations[$0]?.format, isAscending: $1.order == .ascending,
                isCount: $1.operator == .count)
        }
        dimensions = definition.dimensions.filter { !definition.isCohort($0) }
    }
}
