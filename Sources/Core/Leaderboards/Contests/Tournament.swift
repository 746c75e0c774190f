/// Makes each season of a window a tournament. Its leaderboard takes only scores that the running season admits.
///
/// A limit that is nil doesn't apply.
package struct Tournament: Hashable, Sendable {
    package var window: String
    /// If false, a player's first score joins.
    package var needsJoining = false
    /// For how long after a season's start players can join, and play.
    package var joinSeconds: Int?
    package var durationSeconds: Int?
    /// Whether a season closes when its duration is over, instead of at the end of its window.
    package var closesAfterDuration = false
    /// For how long a player can play after joining.
    package var playSeconds: Int?
    /// Players in a season.
    package var capacity: Int?
    /// Scores of a player in a season.
    package var attempts: Int?
    /// Players who are ranked with each other. Cohorts fill in the order of joining.
    package var cohortSize: Int?
    /// A dimension of which all players of a cohort have the same value.
    package var match: String?
    package var leagues: Leagues?

    package init(window: String) { self.window = window }

    /// The dimension whose values are the numbers of cohorts. The shard sets it.
    package static let cohortDimension = "cohort"

    /// The limits by their names in a definition.
    package static var limits: [(name: String, path: WritableKeyPath<Tournament, Int?>)] {
        [
            ("join_seconds", \.joinSeconds), ("duration_seconds", \.durationSeconds), ("play_seconds", \.playSeconds),
            ("capacity", \.capacity), ("attempts", \.attempts), ("cohort_size", \.cohortSize),
        ]
    }

    package func endOfPlay(in season: Season, joinedAt: Timestamp? = nil) -> Timestamp {
        let end = min(season.end ?? .distantFuture, end(of: durationSeconds, from: season.start))
        return joinedAt.map { min(end, self.end(of: playSeconds, from: max($0, season.start))) } ?? end
    }

    package func endOfJoining(_ season: Season) -> Timestamp {
        min(endOfPlay(in: season), end(of: joinSeconds, from: season.start))
    }

    private func end(of seconds: Int?, from start: Timestamp) -> Timestamp {
        seconds.map { start.advanced(by: .seconds($0)) } ?? .distantFuture
    }

    func check(_ check: inout RuleCheck) {
        check.expectWindow(window, at: "tournament.window")
        for (name, limit) in Self.limits { check.expect(self[keyPath: limit], at: "tournament.\(name)") }
        check.expectDimension(match, at: "tournament.match")
        leagues?.check(&check)
        if closesAfterDuration, durationSeconds == nil {
            check.fail("tournament.duration_seconds", "missing_field", "close_after_duration needs a duration.")
        }
        if cohortSize == nil, match != nil || leagues != nil {
            check.fail("tournament.cohort_size", "missing_field", "Matching and leagues need cohorts.")
        }
        if cohortSize != nil, !check.definition.describesPlayer(Self.cohortDimension) {
            check.fail("dimensions", "reserved", "Cohorts need the dimension cohort, which describes the player.")
        }
    }
}

/// Tiers between which players move from season to season, by their place in their cohort.
package struct Leagues: Hashable, Sendable {
    /// The lowest first. New players begin there.
    package var names: [String]
    /// How many of a cohort go up, and down.
    package var promoted = 0
    package var demoted = 0
    /// A player drops one league each time they miss this many seasons in a row.
    package var idleSeasons: Int?
    /// The worst value of the first column with which a player is promoted.
    package var minimumScore: Column.Value?

    package init(names: [String]) { self.names = names }

    package static let countMax = 32

    /// The league after a season. Promotion wins where a cohort is too small for both.
    ///
    /// - Parameter ahead: how many of the cohort's `total` were better; nil without a score
    package func league(after league: Int, ahead: Int?, of total: Int) -> Int {
        let league = min(league, names.count - 1)
        if let ahead, ahead < promoted { return min(league + 1, names.count - 1) }
        return demoted > 0 && ahead ?? total >= total - demoted ? max(league - 1, 0) : league
    }

    /// Leagues may have been removed since a number was stored.
    package func name(of league: Int) -> String { names[min(league, names.count - 1)] }

    fileprivate func check(_ check: inout RuleCheck) {
        check.expect(names.count, in: 2...Self.countMax, at: "tournament.leagues.names")
        for name in names { check.expectName(name, at: "tournament.leagues.names") }
        check.expectDifferent(names, at: "tournament.leagues.names")
        check.expect(promoted, in: 0...1_000_000, at: "tournament.leagues.promote")
        check.expect(demoted, in: 0...1_000_000, at: "tournament.leagues.demote")
        check.expect(idleSeasons, in: 1...30, at: "tournament.leagues.idle_seasons")
        check.expectScore(minimumScore, at: "tournament.leagues.min_score")
    }
}

extension LeaderboardDefinition {
    /// The window whose seasons have cohorts.
    package var cohortWindow: String? { contest.tournament?.cohortSize == nil ? nil : contest.tournament?.window }

    package func isCohort(_ dimension: String) -> Bool {
        dimension == Tournament.cohortDimension && cohortWindow != nil
    }
}
