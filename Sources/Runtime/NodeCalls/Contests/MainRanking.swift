package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for a player's cohort in a season. The answer has its name, or is empty.
package struct CohortQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "cohort"

    package struct Answer: FieldCoded {
        let cohort: String?

        package static let layout = Layout(Self.init, .optionalText(\.cohort))
    }

    package let key: LeaderboardKey
    package let board: BoardSelector
    let user: [UInt8]

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> Answer {
        Answer(cohort: try shard.tournaments.cohort(of: user, key, board, now: now))
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.board), .bytes(\.user))
}

extension LeaderboardService {
    /// The main ranking of a season. Nil if the leaderboard has none.
    ///
    /// With cohorts it is the player's. Anybody else gets all players, whose leader also leads a cohort.
    package func mainBoard(of leaderboard: LeaderboardDescription, in season: BoardSelector, for user: [UInt8]? = nil)
        async throws(ServiceError) -> BoardSelector?
    {
        guard let main = leaderboard.definition.mainRanking(in: season.window) else { return nil }
        let scores = season.selecting(.leaderboard)
        // Nodes of 0.3.0 have neither pages of clans nor the question.
        guard clusterSupports(revision: 4), !hasOlderRegions else {
            return season.selecting(named: main).flatMap { $0.clanDimension == nil ? $0 : nil } ?? scores
        }
        guard main == .cohort, let user else { return season.selecting(named: main) ?? scores }
        return try await cohort(of: user, in: leaderboard.key, season) ?? scores
    }

    /// What a page shows first: the main ranking, or else the first level that isn't retired.
    package func shownBoard(of leaderboard: LeaderboardDescription, in season: BoardSelector, for user: [UInt8]? = nil)
        async throws(ServiceError) -> BoardSelector
    {
        if let main = try await mainBoard(of: leaderboard, in: season, for: user) { return main }
        var query = LevelQuery(limit: 200)
        (query.readsRankings, query.player) = (false, [])
        let page = try await answer(LevelsQuestion(leaderboard.key, query, ReadOptions())).value
        let listed = leaderboard.definition.allowedValues[page.dimension]
        let first = page.rows.map(\.level).first { !$0.isRetired && listed?.contains($0.value) != false }
        if let first { return season.selecting(.level(dimension: page.dimension, value: first.value)) }
        let isOff = leaderboard.definition.contest.rankingsOff.contains(.scores)
        return season.selecting(isOff ? .level(dimension: page.dimension, value: "") : .leaderboard)
    }

    /// Nil unless the player has joined the season.
    package func cohort(of user: [UInt8], in key: LeaderboardKey, _ season: BoardSelector) async throws(ServiceError)
        -> BoardSelector?
    {
        let found = try await answer(CohortQuestion(key: key, board: season.selecting(.leaderboard), user: user))
        return found.value.cohort.map { season.selecting(.level(dimension: Tournament.cohortDimension, value: $0)) }
    }
}
