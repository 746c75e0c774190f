import Leaderboards

/// What one ranking of a season pays: to one winner, or to anybody.
struct Prize {
    let leaderboard: Leaderboard
    /// Of its season, among the leaderboard's. Nil if the season has no scores.
    let index: Int?
    let scope: RewardScope
    /// The ranking's entries. Nil if it has none, or they aren't loaded.
    var board: Board?
    /// Nil for what holds all prizes of the ranking.
    var winner: [UInt8]?
    /// How many other places a component may visit to answer. With 0, it answers only for the winner's own entry.
    var placeCountMax = 0

    var slot: Leaderboard.SeasonSlot? { index.map { leaderboard.seasons[$0] } }
}

/// Why a prize can't be paid yet.
struct PrizeHolds: OptionSet {
    let rawValue: UInt8

    /// Its ranking is being changed, which takes a moment.
    static let busy = PrizeHolds(rawValue: 1)
    /// Its ranking has yet to be sealed.
    static let notFinal = PrizeHolds(rawValue: 2)
    /// It waits for a decision, such as a moderator's or a verifier's.
    static let held = PrizeHolds(rawValue: 4)
    /// The component couldn't tell within `placeCountMax`, and continues when it is asked again.
    static let undecided = PrizeHolds(rawValue: 8)
}
