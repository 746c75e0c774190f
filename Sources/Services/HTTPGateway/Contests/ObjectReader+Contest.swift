import Formats
import Leaderboards
import ShardModel
import UseCases

// The rules of a contest in a definition.
extension ObjectReader {
    func builds() -> BuildRule {
        var rule = BuildRule()
        rule.refused = texts("refused", countMax: BuildRule.countMax)
        rule.isRequired = flag("required")
        return rule
    }

    func tournament(in window: String, _ type: Column.ValueType) -> Tournament {
        var rules = Tournament(window: text("window") ?? window)
        rules.needsJoining = flag("join_required")
        for (name, limit) in Tournament.limits { rules[keyPath: limit] = integer(name) }
        rules.closesAfterDuration = flag("close_after_duration")
        rules.match = text("match")
        rules.leagues = object("leagues") { $0.leagues(type) }
        return rules
    }

    private func leagues(_ type: Column.ValueType) -> Leagues {
        var leagues = Leagues(names: texts("names", countMax: Leagues.countMax))
        leagues.promoted = integer("promote") ?? 0
        leagues.demoted = integer("demote") ?? 0
        leagues.idleSeasons = integer("idle_seasons")
        leagues.minimumScore = minimumScore(type)
        return leagues
    }

    func reward(in window: String, _ type: Column.ValueType) -> Reward {
        var reward = Reward(name: requiredText("name") ?? "", window: text("window") ?? window)
        reward.rank = integer("rank")
        // A number that is out of range stays so.
        reward.millionths = number(take("percent"), at: "percent").map {
            Int((min(max($0.double, 0), 101) * 10_000).rounded())
        }
        reward.league = text("league")
        (reward.dimension, reward.value, reward.isForStandings) = (text("dimension"), text("value"), flag("standings"))
        if let ranking = ranking("ranking") {
            if reward.scope != .leaderboard {
                problem("ranking", .invalidValue, "It replaces dimension and standings.")
            }
            switch ranking {
            case .main: problem("ranking", .invalidValue, "Name the ranking itself, so that no edit moves the prize.")
            case .scores, .cohort: break
            case .standings: reward.isForStandings = true
            // The definition's reader fills in the dimension, once it knows the clans.
            case .clans(let dimension): reward.clans = dimension ?? ""
            case .value(let dimension, let value): (reward.dimension, reward.value) = (dimension, value)
            }
        }
        reward.minimumScore = minimumScore(type)
        reward.prize = object("prize") { Array(JSONValue.object($0.takeRest()).description.utf8) }
        return reward
    }

    func ranking(_ field: String) -> RankingName? {
        guard let text = text(field) else { return nil }
        if RankingName(text) == nil { problem(field, .invalidValue, "It must be \(RankingName.examples).") }
        return RankingName(text)
    }

    func group() -> GroupRule {
        var rule = GroupRule(dimension: requiredText("dimension") ?? "")
        rule.isAverage = choice("score", DefinitionWords.groupScores) ?? false
        rule.top = integer("top")
        rule.switchesNextSeason = choice("switching", DefinitionWords.switchings) ?? false
        return rule
    }

    func standings(across usual: String?) -> StandingsRule {
        let dimension = text("dimension") ?? usual ?? ""
        let points = points()
        let isByPoints = choice("by", DefinitionWords.standings) ?? (points != nil)
        if !isByPoints, points != nil { problem("points", .invalidValue, "Standings by sum have no points.") }
        var rule = StandingsRule(dimension: dimension, points: isByPoints ? points ?? [] : nil)
        rule.bestCount = integer("best")
        rule.ranksLevelsFirst = flag("levels_first", default: true)
        rule.levels = objects("levels", countMax: StandingsRule.levelCountMax) { $0.levelScoring() }
        return rule
    }

    private func levelScoring() -> LevelScoring {
        var level = LevelScoring(value: requiredText("value") ?? "")
        (level.weight, level.points) = (thousandths("weight") ?? level.weight, points())
        return level
    }

    private func points() -> [Int]? {
        list("points", countMax: StandingsRule.placeCountMax)?.compactMap { name, value in
            required(integer(value, at: name), at: name)
        }
    }

    func thousandths(_ name: String) -> Int? {
        guard let number = number(take(name), at: name) else { return nil }
        return Thousandths.of(number.double)
            ?? refuse(name, .invalidValue, "It can have at most three decimals, and must be within a billion.")
    }

    func runs(in window: String) -> RunRule {
        var rule = RunRule()
        rule.isRequired = flag("required")
        rule.seed = choice("seed", DefinitionWords.seeds) ?? rule.seed
        rule.window = text("window") ?? (rule.seed == .season ? window : nil)
        rule.ticketSeconds = integer("ticket_seconds") ?? rule.ticketSeconds
        rule.verification = object("verify") { $0.verification() }
        rule.options.withholdsRecordings = choice("recordings", DefinitionWords.recordings) ?? false
        rule.options.usesAttemptAtStart = choice("attempt", DefinitionWords.attempts) ?? false
        rule.options.dimension = text("dimension")
        rule.options.penaltySeconds = integer("penalty_seconds") ?? 0
        return rule
    }

    private func verification() -> RunRule.Verification {
        var rule = RunRule.Verification()
        rule.verifier = choice("by", DefinitionWords.verifiers) ?? rule.verifier
        let top = take("top")
        rule.topCount = top == .string("all") ? nil : integer(top, at: "top") ?? rule.topCount
        rule.waitSeconds = integer("wait_seconds") ?? rule.waitSeconds
        return rule
    }

    /// In the column's type, so that `10` and `10.0` make equal definitions.
    private func minimumScore(_ type: Column.ValueType) -> Column.Value? {
        bound("min_score", type).map { type == .decimal ? .decimal($0.double) : $0 }
    }

    private func texts(_ name: String, countMax: Int) -> [String] {
        (list(name, countMax: countMax) ?? []).compactMap { name, value in required(text(value, at: name), at: name) }
    }
}

extension LeaderboardDefinition {
    /// Gives each plain `clans` its dimension.
    mutating func nameClans() {
        guard case .clans(let usual) = naming(.clans(by: nil)) else { return }
        for index in contest.rewards.indices where contest.rewards[index].clans == "" {
            contest.rewards[index].clans = usual
        }
        contest.mainRanking = contest.mainRanking.map(naming)
    }
}
