import Leaderboards
import RankTrees

/// A definition and the rules derived from it. Shared by all leaderboards of a project with the same definition,
/// because it takes more memory than a few entries.
final class LeaderboardForm {
    let definition: LeaderboardDefinition
    let rules: BoardRules
    /// Whether there is a window of snapshots.
    let hasSnapshots: Bool
    /// Whether entries expire: a submission must be noted then.
    let expires: Bool
    let isTournament: Bool
    let windowNames: [String]

    init(_ definition: LeaderboardDefinition, limits: RankForest.Limits) {
        self.definition = definition
        rules = BoardRules(definition, limits: limits)
        hasSnapshots = definition.windows.contains { $0.snapshotsKept != nil }
        isTournament = definition.contest.tournament != nil
        windowNames = definition.windows.map(\.name)
        expires = definition.expiry.idleDays != nil
    }
}
