/// One of a leaderboard's rankings, as the parameter `ranking` and results name it.
package enum RankingName: Hashable, Sendable {
    /// The ranking that the leaderboard is about: see `LeaderboardDefinition.mainRanking(in:)`.
    case main
    /// All players by their scores, whatever the level.
    case scores
    case standings
    /// Nil for the dimension `clan`, or else that of the first `GroupRule`.
    case clans(by: String?)
    /// A player's own cohort.
    case cohort
    /// A level, or the players with one value of a dimension, such as a country.
    case value(dimension: String, String)

    /// The dimension that plain `clans` stands for, if the leaderboard ranks it.
    package static let clanDimension = "clan"
    package static let examples = "main, scores, standings, clans, cohort, or a dimension's value such as track:alps"

    package init?(_ text: String) {
        // By bytes, because a value may begin with a combining mark.
        if let colon = text.utf8.firstIndex(of: UInt8(ascii: ":")) {
            guard colon != text.startIndex else { return nil }
            let value = String(decoding: text.utf8[colon...].dropFirst(), as: UTF8.self)
            self = .value(dimension: String(decoding: text.utf8[..<colon], as: UTF8.self), value)
        } else if text.hasPrefix("clans."), text != "clans." {
            self = .clans(by: String(text.dropFirst("clans.".count)))
        } else if let name = [Self.main, .scores, .standings, .clans(by: nil), .cohort].first(where: { $0.text == text }
        ) {
            self = name
        } else {
            return nil
        }
    }

    package var text: String {
        switch self {
        case .main: "main"
        case .scores: "scores"
        case .standings: "standings"
        case .clans(nil), .clans(Self.clanDimension): "clans"
        case .clans(let dimension?): "clans.\(dimension)"
        case .cohort: "cohort"
        case .value(let dimension, let value): "\(dimension):\(value)"
        }
    }

    /// Checks it as a definition's `main_ranking`.
    func check(_ check: inout RuleCheck) {
        let definition = check.definition
        let exists: Bool =
            switch self {
            case .main: false
            case .scores: true
            case .standings: definition.contest.standings != nil
            case .clans(let dimension): definition.contest.groups.contains { $0.dimension == dimension }
            case .cohort: definition.cohortWindow != nil
            case .value(let dimension, let value):
                definition.runDimensions.contains(dimension)
                    && (1...LeaderboardDefinition.dimensionValueByteCountMax).contains(value.utf8.count)
                    && definition.allowedValues[dimension]?.contains(value) != false
            }
        if exists { return }
        check.fail(
            DefinitionField.mainRanking.rawValue, "invalid_value",
            "It must be scores, or standings, clans, cohort or a level that this leaderboard has.")
    }
}

extension LeaderboardDefinition {
    /// The ranking that decides who leads and who wins. Nil if each level has its own leader, and nothing joins them.
    ///
    /// - Parameter window: nil for all-time
    package func mainRanking(in window: String?) -> RankingName? {
        let hasCohorts = window != nil && window == cohortWindow
        if let named = contest.mainRanking { return named == .cohort && !hasCohorts ? .scores : named }
        if contest.standings != nil { return .standings }
        if !contest.groups.isEmpty { return naming(.clans(by: nil)) }
        if hasCohorts { return .cohort }
        return runDimensions.isEmpty ? .scores : nil
    }

    /// Whether the ranking that mixes all levels decides nothing, so that nobody should be told who leads it.
    package func isDecidedOnLevels(in window: String?) -> Bool {
        switch mainRanking(in: window) {
        case nil, .standings?, .value?: true
        case .main?, .scores?, .clans?, .cohort?: false
        }
    }

    /// Fills in the dimension of `clans`.
    package func naming(_ ranking: RankingName) -> RankingName {
        guard ranking == .clans(by: nil) else { return ranking }
        let dimensions = contest.groups.map(\.dimension)
        let usual = RankingName.clanDimension
        return .clans(by: dimensions.contains(usual) ? usual : dimensions.first ?? usual)
    }

    /// The `LogRevision` that a node needs to read it.
    package var logRevision: Int {
        let hasOptions = contest.mainRanking != nil || !contest.rankingsOff.isEmpty || contest.allowsOnlyDeclaredLevels
        let hasRunOptions = contest.runs.map { $0.options != RunRule.Options() } == true || expiry.attachmentDays != nil
        return hasOptions || hasRunOptions || contest.standings?.hasChampionshipRules == true
            || contest.rewards.contains { $0.clans != nil } ? 4 : 3
    }
}
