package import Leaderboards
import RankTrees
package import ShardModel

extension Tournaments {
    /// A player's value of the dimension `cohort` in a season. Nil unless they have joined it.
    ///
    /// Precondition: the pieces returned by `missing(for:_:now:)` are loaded.
    package func cohort(of user: [UInt8], _ key: LeaderboardKey, _ season: BoardSelector, now: Timestamp)
        throws(Refusal) -> String?
    {
        let leaderboard = try shard.use(key, now: now)
        guard season.window != nil, season.window == leaderboard.form.definition.cohortWindow,
            let dimension = leaderboard.form.dimension(named: Tournament.cohortDimension.utf8)
        else { return nil }
        let view = try shard.view(of: leaderboard, season, now: now)
        if let board = view.board, let slot = view.slot(of: user) {
            if shard.isReadByPlayer, view.isHidden(slot) { return nil }
            let tree = board.slices[dimension].forest.tree(of: slot)
            return tree.map { String(decoding: board.members.valueName($0, dimension: dimension), as: UTF8.self) }
        }
        guard let seat = leaderboard[Note.seat(of: user)], seat.season == view.season?.id else { return nil }
        return seat.cohort.map { String($0) }
    }
}
