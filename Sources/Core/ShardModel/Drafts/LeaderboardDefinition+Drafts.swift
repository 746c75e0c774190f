package import Leaderboards

extension LeaderboardDefinition {
    /// Why the scores of a leaderboard can't be ranked by other rules.
    package func draftProblems(of new: LeaderboardDefinition) -> [DefinitionProblem] {
        func problem(_ field: String, _ message: String) -> [DefinitionProblem] {
            [DefinitionProblem(field: field, code: "immutable_field", message: message)]
        }
        if isPlainSet { return problem("", "A plain sorted set has no rules.") }
        let problems = new.problems()
        if !problems.isEmpty { return problems }
        // Past scores are read by the columns of their time.
        guard columns.map(\.type) == new.columns.map(\.type), columns.map(\.name) == new.columns.map(\.name) else {
            return problem("columns", "Columns keep their number, names and types.")
        }
        guard dimensions == new.dimensions, runDimensions == new.runDimensions else {
            return problem("dimensions", "Dimensions stay as they are.")
        }
        guard (windows + new.windows).allSatisfy({ $0.snapshotsKept == nil }) else {
            return problem("windows", "Snapshots show how a ranking was, which can't be made again.")
        }
        if cohortWindow != new.cohortWindow { return problem("tournament", "Players stay in their cohorts.") }
        // Claims and seats are kept by the names of seasons.
        let contested = contest.rewards.map(\.window) + [contest.tournament?.window].compactMap(\.self)
        guard windows.allSatisfy({ !contested.contains($0.name) || new.windows.contains($0) }) else {
            return problem("windows", "A window with rewards or a tournament stays as it is.")
        }
        return []
    }
}
