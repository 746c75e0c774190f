/// The rankings that mean nothing in a game. Nobody can read them, hears of them or pays for their entries.
///
/// A shard still keeps their rows: they list who has played, which strikes, verdicts and re-rankings start from. So a
/// ranking can be turned on again without loss.
package struct RankingsOff: OptionSet, Hashable, Sendable {
    /// Stored, so never reuse a bit.
    package let rawValue: UInt8

    package init(rawValue: UInt8) { self.rawValue = rawValue }

    /// The mix of all levels, and its part for each country or other value of a player.
    package static let scores = Self(rawValue: 1)
    /// Every ranking without a window, including those of levels and the standings.
    package static let allTime = Self(rawValue: 2)

    package static let words = [(RankingName.scores.text, scores), (WindowDefinition.allTimeName, allTime)]
    package var names: [String] { Self.words.filter { contains($0.1) }.map(\.0) }

    /// - Parameter window: nil for all-time
    package func covers(window: String?, isOnLevels: Bool) -> Bool {
        contains(.allTime) && window == nil || contains(.scores) && !isOnLevels
    }

    func check(_ check: inout RuleCheck) {
        let (definition, contest) = (check.definition, check.definition.contest)
        var reasons: [String] = []
        if contains(.scores) {
            if definition.runDimensions.isEmpty { reasons.append("Without levels, scores is the only ranking.") }
            if !contest.groups.isEmpty { reasons.append("Clans are ranked by scores.") }
            if definition.cohortWindow != nil { reasons.append("Cohorts are ranked by scores.") }
            if contest.mainRanking == .scores { reasons.append("The main ranking is scores.") }
            if let reward = contest.rewards.first(where: { $0.scope == .leaderboard }) {
                reasons.append("The reward \(reward.name) is won in scores.")
            }
        }
        if contains(.allTime) {
            if definition.windows.isEmpty { reasons.append("Without a window, all-time is the only ranking.") }
            if definition.windows.contains(where: { $0.snapshotsKept != nil }) {
                reasons.append("Snapshots are copies of all-time.")
            }
        }
        for reason in reasons { check.fail(DefinitionField.rankingsOff.rawValue, "invalid_value", reason) }
    }
}
