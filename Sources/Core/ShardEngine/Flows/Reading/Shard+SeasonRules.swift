package import Leaderboards
package import ShardModel

extension Shard {
    package func rules(of board: BoardSelector, in key: LeaderboardKey, now: Timestamp) throws(Refusal) -> SeasonRules {
        let whole = try use(key, now: now)
        var slot: Leaderboard.SeasonSlot?
        if let window = board.window, let season = try whole.season(of: board, now: whole.time(at: now)) {
            slot = whole.index(ofSeason: season.id, window: window).map { whole.seasons[$0] }
        }
        return SeasonRules(scoring: whole.scoring(of: slot).definition, standings: whole.standingsRule(in: slot))
    }
}
