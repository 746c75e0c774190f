/// The rules of a leaderboard beyond the order of its scores: who may play, with whom, and for what.
package struct Contest: Hashable, Sendable {
    package var builds = BuildRule()
    package var tournament: Tournament?
    /// A player gets the first one that they qualify for.
    package var rewards: [Reward] = []
    package var groups: [GroupRule] = []
    /// Nil if rewards can be claimed as soon as a season closes.
    package var claimHold: ClaimHold?
    package var standings: StandingsRule?
    package var runs: RunRule?
    /// Nil if it follows from the other rules.
    package var mainRanking: RankingName?
    package var rankingsOff: RankingsOff = []
    /// Whether players can only play the levels that are declared or listed.
    package var allowsOnlyDeclaredLevels = false

    package init() {}

    package var isEmpty: Bool { self == Contest() }

    func problems(in definition: LeaderboardDefinition) -> [DefinitionProblem] {
        var check = RuleCheck(definition: definition)
        builds.check(&check)
        tournament?.check(&check)
        check.expect(rewards.count, in: 0...Reward.countMax, at: "rewards")
        for (index, reward) in rewards.enumerated() { reward.check(&check, at: "rewards[\(index)]") }
        for (index, group) in groups.enumerated() { group.check(&check, at: "groups[\(index)]") }
        check.expectDifferent(groups.map(\.dimension), at: "groups")
        standings?.check(&check)
        runs?.check(&check)
        mainRanking?.check(&check)
        rankingsOff.check(&check)
        if allowsOnlyDeclaredLevels, definition.runDimensions.isEmpty {
            check.fail(DefinitionField.onlyDeclaredLevels.rawValue, "invalid_value", "This leaderboard has no levels.")
        }
        return check.problems
    }
}

/// What claims wait for after a season closes. Raw values are stored, so never reuse one.
package enum ClaimHold: UInt8, Sendable, CaseIterable {
    /// A decision on each open review of the season.
    case reviews = 1
    /// A moderator's confirmation of the result.
    case confirmation = 2
}

/// Which builds of a game may send scores.
package struct BuildRule: Hashable, Sendable {
    package var refused: [String] = []
    /// Whether a score must name its build.
    package var isRequired = false

    package init() {}

    package static let countMax = 100
    package static let byteCountMax = 64

    func check(_ check: inout RuleCheck) {
        check.expect(refused.count, in: 0...Self.countMax, at: "builds.refused")
        if refused.contains(where: { !(1...Self.byteCountMax).contains($0.utf8.count) }) {
            check.fail("builds.refused", "name", "A build has 1 to \(Self.byteCountMax) bytes.")
        }
    }
}
