package import Leaderboards
package import ShardModel

extension LeaderboardService {
    /// The first levels of each run dimension, and the one that `board` selects.
    ///
    /// - Parameter player: as in `LevelQuery`. Empty for the public.
    package func levelMenu(
        of leaderboard: LeaderboardDescription, including board: BoardSelector, prefix: String?,
        _ options: ReadOptions = ReadOptions(), seenBy player: [UInt8]? = nil
    ) async throws(ServiceError) -> [LevelPage] {
        let definition = leaderboard.definition
        var pages: [LevelPage] = []
        for dimension in definition.dimensions where definition.runDimensions.contains(dimension) {
            var query = LevelQuery(limit: 200)
            (query.dimension, query.prefix, query.readsRankings) = (dimension, prefix ?? "", false)
            query.player = player
            var page = try await answer(LevelsQuestion(leaderboard.key, query, options)).value
            if dimension == board.dimension, let value = board.value,
                !page.rows.contains(where: { $0.level.value == value }),
                let level = try await level(
                    LevelName(dimension: dimension, value: value), of: leaderboard.key, options, seenBy: player)
            {
                page.rows.append(LevelPage.Row(level: level))
            }
            pages.append(page)
        }
        return pages
    }

    package func declaredLevels(of key: LeaderboardKey, by dimensions: [String]) async throws(ServiceError)
        -> [(name: LevelName, settings: LevelSettings)]
    {
        var found: [(name: LevelName, settings: LevelSettings)] = []
        for dimension in dimensions {
            var query = LevelQuery(limit: LevelQuery.limitMax)
            (query.dimension, query.readsRankings) = (dimension, false)
            repeat {
                let page = try await answer(LevelsQuestion(key, query)).value
                for level in page.rows.map(\.level) {
                    if let settings = level.settings {
                        found.append((LevelName(dimension: dimension, value: level.value), settings))
                    }
                }
                query.after = page.hasMore ? page.rows.last?.level.value : nil
            } while query.after != nil
        }
        return found
    }

    /// Nil if it was neither declared nor played.
    package func level(
        _ name: LevelName, of key: LeaderboardKey, _ options: ReadOptions = ReadOptions(), seenBy player: [UInt8]? = nil
    ) async throws(ServiceError) -> Level? {
        var query = LevelQuery(limit: 1)
        (query.dimension, query.prefix, query.readsRankings) = (name.dimension, name.value, false)
        query.player = player
        let found = try await answer(LevelsQuestion(key, query, options)).value.rows.first?.level
        return found?.value.utf8.elementsEqual(name.value.utf8) == true ? found : nil
    }
}
