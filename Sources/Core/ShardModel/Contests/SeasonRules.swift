package import Leaderboards

/// The rules that a season is ranked by. Once it has ended, they can differ from the definition's.
package struct SeasonRules: Hashable, Sendable, FieldCoded {
    /// Has only the columns and the tie rule.
    private let scoring: LeaderboardDefinition
    private let standings: StandingsRule?

    package init(scoring: LeaderboardDefinition, standings: StandingsRule?) {
        (self.scoring, self.standings) = (scoring, standings)
    }

    package func applied(to definition: LeaderboardDefinition) -> LeaderboardDefinition {
        var definition = definition
        (definition.columns, definition.tie, definition.contest.standings) = (scoring.columns, scoring.tie, standings)
        return definition
    }

    package static let layout = Layout(Self.init(scoring:standings:), .value(\.scoring), .optional(\.standings))
}
