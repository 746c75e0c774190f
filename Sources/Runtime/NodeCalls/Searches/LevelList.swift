package import Leaderboards
package import ShardModel

extension LeaderboardService {
    /// The levels of a run dimension, without their rankings.
    ///
    /// - Parameter player: as in `LevelQuery`
    package func levels(
        of key: LeaderboardKey, by dimension: String, pageCountMax: Int = 30, seenBy player: [UInt8]? = nil
    ) async throws(ServiceError) -> [Level] {
        var query = LevelQuery(limit: LevelQuery.limitMax)
        (query.dimension, query.readsRankings, query.player) = (dimension, false, player)
        var levels: [Level] = []
        for _ in 0..<pageCountMax {
            let page = try await answer(LevelsQuestion(key, query)).value
            levels += page.rows.map(\.level)
            guard page.hasMore else { break }
            query.after = levels.last?.value
        }
        return levels
    }
}
