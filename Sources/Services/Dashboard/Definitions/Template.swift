import Leaderboards
import ShardModel

/// A starting point for a new leaderboard. Raw values appear in links.
enum Template: String, CaseIterable {
    case timeTrial = "time-trial"
    case dailyChallenge = "daily-challenge"
    case weeklyLeague = "weekly-league"
    case clanWar = "clan-war"
    case blank

    static let points = Column(name: "score", type: .integer, order: .descending, operator: .best)

    static var leagues: Leagues {
        var leagues = Leagues(names: ["bronze", "silver", "gold"])
        (leagues.promoted, leagues.demoted) = (5, 5)
        return leagues
    }

    var about: (id: String, title: String, summary: String) {
        switch self {
        case .timeTrial: ("time-trial", "Time trial", "The fastest lap on each track, weekly and all-time.")
        case .dailyChallenge:
            ("daily", "Daily challenge", "One seed for everybody each day, and a weekly table of each day’s best.")
        case .weeklyLeague: ("league", "Weekly league", "Cohorts of 30 play for prizes and promotion.")
        case .clanWar: ("clan-war", "Clan war", "Clans compete weekly with their top ten members’ points.")
        case .blank: ("", "From scratch", "Every option, including events and tournaments.")
        }
    }

    func definition(in timeZone: String) -> LeaderboardDefinition {
        var definition = LeaderboardDefinition(columns: [Self.points])
        definition.contest.claimHold = .reviews
        switch self {
        case .blank: return definition
        case .timeTrial:
            definition.columns = [
                Column(name: "time", type: .integer, order: .ascending, operator: .best, minimum: .integer(1))
            ]
            definition.notations[0] = Notation(format: .milliseconds, unit: nil)
            (definition.dimensions, definition.runDimensions) = (["track"], ["track"])
            definition.contest.standings = StandingsRule(dimension: "track")
            definition.contest.allowsOnlyDeclaredLevels = true
        case .dailyChallenge:
            var (runs, standings) = (RunRule(), StandingsRule(dimension: "day"))
            (runs.isRequired, runs.seed, runs.window) = (true, .season, "daily")
            (runs.options.withholdsRecordings, runs.options.dimension) = (true, standings.dimension)
            standings.ranksLevelsFirst = false
            (definition.dimensions, definition.runDimensions) = ([standings.dimension], [standings.dimension])
            (definition.contest.runs, definition.contest.standings) = (runs, standings)
            (definition.contest.rankingsOff, definition.expiry.attachmentDays) = (.allTime, 30)
            definition.columns[0].minimum = .integer(0)
            var champion = reward("champion", rank: 1, coins: 500)
            champion.isForStandings = true
            definition.contest.rewards = [champion]
        case .weeklyLeague:
            var tournament = Tournament(window: Self.window)
            (tournament.cohortSize, tournament.leagues) = (30, Self.leagues)
            (definition.columns[0].operator, definition.contest.tournament) = (.sum, tournament)
            definition.contest.rewards = [
                reward("champion", rank: 1, coins: 500), reward("podium", rank: 3, coins: 100),
            ]
        case .clanWar:
            var clans = GroupRule(dimension: "clan")
            (clans.top, clans.switchesNextSeason) = (10, true)
            (definition.columns[0].operator, definition.dimensions) = (.sum, [clans.dimension])
            definition.contest.groups = [clans]
            var victory = reward("victory", rank: 1, coins: 200)
            // Joining the leaders on the last day isn't enough.
            (victory.clans, victory.minimumScore) = (clans.dimension, .integer(1))
            definition.contest.rewards = [victory]
        }
        // Anybody can join a rival clan, for example, and must not be able to take its points away.
        if definition.columns[0].operator == .sum { definition.columns[0].minimum = .integer(0) }
        definition.title = about.title
        definition.attachmentByteCountMax = 64 << 10
        // A run that starts before midnight has this long to finish.
        let grace = Duration.seconds(definition.contest.runs == nil ? 0 : 600)
        let daily = definition.contest.runs?.window.map { [($0, CalendarCycle(.day))] } ?? []
        definition.windows = (daily + [(Self.window, .weekly)]).map {
            WindowDefinition(name: $0, schedule: .every($1), timeZone: timeZone, grace: grace)
        }
        return definition
    }

    /// Suggestions, which the form asks the studio to adjust.
    var safeguards: Safeguards {
        // Points, or a lap of ten seconds.
        let best = ReviewRule(.beyond, 10_000, .hide)
        return switch self {
        case .blank: Safeguards()
        case .timeTrial, .dailyChallenge: Safeguards(rules: [best], isRequired: true)
        case .weeklyLeague, .clanWar: Safeguards(rules: [best, Safeguards.usualPace], isRequired: true)
        }
    }

    private static let window = "weekly"

    private func reward(_ name: String, rank: Int, coins: Int) -> Reward {
        var reward = Reward(name: name, window: Self.window)
        (reward.rank, reward.prize) = (rank, Array("{\"coins\":\(coins)}".utf8))
        return reward
    }
}
