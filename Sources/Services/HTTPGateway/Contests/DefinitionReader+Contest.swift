import Formats
import Leaderboards
import ShardModel

extension DefinitionReader {
    /// Whether the score is an average, and whether a switch counts from the next season on.
    static let groupScores = [("sum", false), ("average", true)]
    static let switchings = [("at_once", false), ("next_season", true)]
    static let claimHolds: [(String, ClaimHold)] = [("reviews", .reviews), ("confirmation", .confirmation)]

    /// Takes the fields of a contest out of those of a definition, whose windows and dimensions were read before.
    mutating func readContest(_ fields: inout [JSONValue.Member], into definition: inout LeaderboardDefinition) {
        let window = definition.usualBoard.window ?? ""
        let type = definition.columns.first?.type ?? .decimal
        if let value = fields.take("builds") { definition.contest.builds = builds(value) }
        definition.contest.tournament = fields.take("tournament").map { tournament($0, in: window, type) }
        let rewardWindow = definition.contest.tournament?.window ?? window
        let rewards = elements(fields.take("rewards"), at: "rewards", countMax: Reward.countMax) ?? []
        definition.contest.rewards = rewards.enumerated().map {
            reward($1, at: "rewards[\($0)]", in: rewardWindow, type)
        }
        definition.contest.claimHold = choice(fields.take("hold_claims"), at: "hold_claims", Self.claimHolds)
        let groups =
            elements(fields.take("groups"), at: "groups", countMax: LeaderboardDefinition.dimensionCountMax) ?? []
        definition.contest.groups = groups.enumerated().map { group($1, at: "groups[\($0)]") }
        if definition.cohortWindow != nil, !definition.dimensions.contains(Tournament.cohortDimension) {
            definition.dimensions.append(Tournament.cohortDimension)
        }
    }

    private mutating func builds(_ value: JSONValue) -> BuildRule {
        var (fields, rule) = (fields(of: value, at: "builds"), BuildRule())
        rule.refused = texts(fields.take("refused"), at: "builds.refused", countMax: BuildRule.countMax)
        rule.isRequired = flag(fields.take("required"), at: "builds.required")
        refuse(fields, at: "builds")
        return rule
    }

    private mutating func tournament(_ value: JSONValue, in window: String, _ type: Column.ValueType) -> Tournament {
        var fields = fields(of: value, at: "tournament")
        var rules = Tournament(window: text(fields.take("window"), at: "tournament.window") ?? window)
        rules.needsJoining = flag(fields.take("join_required"), at: "tournament.join_required")
        for (name, limit) in Tournament.limits {
            rules[keyPath: limit] = integer(fields.take(name), at: "tournament.\(name)")
        }
        rules.closesAfterDuration = flag(fields.take("close_after_duration"), at: "tournament.close_after_duration")
        rules.match = text(fields.take("match"), at: "tournament.match")
        rules.leagues = fields.take("leagues").map { leagues($0, at: "tournament.leagues", type) }
        refuse(fields, at: "tournament")
        return rules
    }

    private mutating func leagues(_ value: JSONValue, at path: String, _ type: Column.ValueType) -> Leagues {
        var fields = fields(of: value, at: path)
        var leagues = Leagues(names: texts(fields.take("names"), at: "\(path).names", countMax: Leagues.countMax))
        leagues.promoted = integer(fields.take("promote"), at: "\(path).promote") ?? 0
        leagues.demoted = integer(fields.take("demote"), at: "\(path).demote") ?? 0
        leagues.idleSeasons = integer(fields.take("idle_seasons"), at: "\(path).idle_seasons")
        leagues.minimumScore = minimumScore(&fields, at: path, type)
        refuse(fields, at: path)
        return leagues
    }

    private mutating func reward(_ value: JSONValue, at path: String, in window: String, _ type: Column.ValueType)
        -> Reward
    {
        var fields = fields(of: value, at: path)
        var reward = Reward(
            name: required(text(fields.take("name"), at: "\(path).name"), at: "\(path).name") ?? "",
            window: text(fields.take("window"), at: "\(path).window") ?? window)
        reward.rank = integer(fields.take("rank"), at: "\(path).rank")
        // A number that is out of range stays so.
        reward.millionths = number(fields.take("percent"), at: "\(path).percent").map {
            Int((min(max($0.double, 0), 101) * 10_000).rounded())
        }
        reward.league = text(fields.take("league"), at: "\(path).league")
        reward.minimumScore = minimumScore(&fields, at: path, type)
        reward.prize = fields.take("prize").map {
            Array(JSONValue.object(self.fields(of: $0, at: "\(path).prize")).description.utf8)
        }
        refuse(fields, at: path)
        return reward
    }

    private mutating func group(_ value: JSONValue, at path: String) -> GroupRule {
        var fields = fields(of: value, at: path)
        var rule = GroupRule(
            dimension: required(text(fields.take("dimension"), at: "\(path).dimension"), at: "\(path).dimension") ?? "")
        rule.isAverage = choice(fields.take("score"), at: "\(path).score", Self.groupScores) ?? false
        rule.top = integer(fields.take("top"), at: "\(path).top")
        rule.switchesNextSeason = choice(fields.take("switching"), at: "\(path).switching", Self.switchings) ?? false
        refuse(fields, at: path)
        return rule
    }

    /// In the column's type, so that `10` and `10.0` make equal definitions.
    private mutating func minimumScore(
        _ fields: inout [JSONValue.Member], at path: String, _ type: Column.ValueType
    ) -> Column.Value? {
        bound(fields.take("min_score"), at: "\(path).min_score", type).map {
            type == .decimal ? .decimal($0.double) : $0
        }
    }

    private mutating func texts(_ value: JSONValue?, at field: String, countMax: Int) -> [String] {
        (elements(value, at: field, countMax: countMax) ?? []).enumerated().compactMap {
            required(text($1, at: "\(field)[\($0)]"), at: "\(field)[\($0)]")
        }
    }

    mutating func flag(_ value: JSONValue?, at field: String) -> Bool {
        if let value, value.kind != .boolean { problem(field, .wrongType, "Expected true or false.") }
        return value == .boolean(true)
    }
}
