/// A prize that the best of a season can claim after its end. Where there are cohorts, the best of each.
package struct Reward: Hashable, Sendable {
    package var name: String
    package var window: String
    /// The last rank that gets it, or the share of all players. Exactly one of them is set.
    package var rank: Int?
    package var millionths: Int?
    /// Nil for any.
    package var league: String?
    /// The worst value of the first column that gets it.
    package var minimumScore: Column.Value?
    /// A JSON object for the game.
    package var prize: [UInt8]?
    /// A run dimension, if the reward is won on each of its levels.
    package var dimension: String?
    /// Restricts the reward to one level. In a claim, it is the level on which the reward was won.
    package var value: String?
    /// Whether it is won in the overall standings.
    package var isForStandings = false
    /// The dimension of a `GroupRule`, if clans win it for each of their members.
    package var clans: String?

    package init(name: String, window: String) {
        self.name = name
        self.window = window
    }

    package static let countMax = 64
    package static let prizeByteCountMax = 512

    /// A share is rounded up, and never divides players of one rank.
    ///
    /// - Parameter ahead: how many of the `total` are better
    package func reaches(_ rank: Rank, ahead: Int, of total: Int, league: String?) -> Bool {
        guard self.league == nil || self.league == league else { return false }
        return rank.number <= self.rank ?? 0 || ahead * 1_000_000 < total * (millionths ?? 0)
    }

    func check(_ check: inout RuleCheck, at field: String) {
        check.expectName(name, at: "\(field).name")
        check.expectWindow(window, at: "\(field).window")
        check.expect(rank, at: "\(field).rank")
        check.expectScore(minimumScore, at: "\(field).min_score")
        if (rank == nil) == (millionths == nil) { check.fail(field, "missing_field", "Give either rank or percent.") }
        if let millionths, !(1...1_000_000).contains(millionths) {
            check.fail("\(field).percent", "range", "The share must be from 0.0001 to 100 percent.")
        }
        if prize?.count ?? 0 > Self.prizeByteCountMax {
            check.fail("\(field).prize", "too_long", "A prize has at most \(Self.prizeByteCountMax) bytes.")
        }
        let tournament = check.definition.contest.tournament
        if let league, tournament?.window != window || tournament?.leagues?.names.contains(league) != true {
            check.fail("\(field).league", "invalid_value", "It must be a league of this window's tournament.")
        }
        checkScope(&check, at: field)
    }
}
