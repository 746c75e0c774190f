import AsyncIO
package import Leaderboards
package import ShardEngine
package import ShardModel

/// Takes one step through the winners of all rankings of a season.
package struct WinnersQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "winners"
    package let key: LeaderboardKey
    package let board: BoardSelector
    let user: [UInt8]?
    let start: WinnerPage.Place
    let limit: Int

    package var cost: Int { 4 + limit / 4 }

    package func missingLevels(in shard: Shard, at now: Timestamp, pins: inout [AnyObject]) -> [MissingPiece] {
        shard.results.missing(forWinners: key, board, from: start, now: now, pins: &pins)
    }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> WinnerPage {
        try shard.results.winners(key, board, of: user, from: start, limit: limit, now: now)
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .value(\.board), .optionalBytes(\.user), .value(\.start), .count(\.limit))
}

/// Asks what `result.settled` would say if a season settled now.
package struct ResultPreviewQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "result-preview"
    package let key: LeaderboardKey
    package let board: BoardSelector

    package var cost: Int { 16 }

    package func missingLevels(in shard: Shard, at now: Timestamp, pins: inout [AnyObject]) -> [MissingPiece] {
        shard.results.missing(forPreview: key, board, now: now, pins: &pins)
    }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> SettledResult {
        try shard.results.preview(key, board, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.board))
}

/// Asks by which rules a season is ranked.
package struct SeasonRulesQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "season-rules"
    package let key: LeaderboardKey
    package let board: BoardSelector

    package init(_ key: LeaderboardKey, _ board: BoardSelector) { (self.key, self.board) = (key, board) }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> SeasonRules {
        try shard.rules(of: board, in: key, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.board))
}

/// Lists a project's held results in the shard that `key` leads to, and loads the leaderboard of that key.
package struct HeldResultsQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "held-results"
    package let key: LeaderboardKey

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [HeldResults] {
        shard.results.held(project: key.project)
    }

    package static let layout = Layout(Self.init(key:), .value(\.key))
}

extension LeaderboardService {
    /// Up to `limit` winners of a season. With thousands of levels, a page can be short and still have a `next`.
    package func winners(
        of key: LeaderboardKey, _ season: BoardSelector, user: [UInt8]? = nil, from start: WinnerPage.Place = .init(),
        limit: Int
    ) async throws(ServiceError) -> Positioned<WinnerPage> {
        var season = season.selecting(.leaderboard)
        var page = try await answer(WinnersQuestion(key: key, board: season, user: user, start: start, limit: limit))
        season.season = page.value.season
        for _ in 1..<64 {
            guard let next = page.value.next, case let rest = limit - page.value.winners.count, rest > 0 else { break }
            let step = try await answer(WinnersQuestion(key: key, board: season, user: user, start: next, limit: rest))
            page.value.append(step.value)
        }
        return page
    }

    /// Every prize of one player in a season.
    package func prizes(of user: [UInt8], in key: LeaderboardKey, _ season: BoardSelector) async throws(ServiceError)
        -> Positioned<WinnerPage>
    {
        var page = try await winners(of: key, season, user: user, limit: 1000)
        let season = BoardSelector(window: season.window, season: page.value.season)
        while let next = page.value.next {
            page.value.append(try await winners(of: key, season, user: user, from: next, limit: 1000).value)
        }
        return page
    }

    package func resultPreview(of key: LeaderboardKey, _ season: BoardSelector) async throws(ServiceError)
        -> SettledResult
    {
        try await answer(ResultPreviewQuestion(key: key, board: season.selecting(.leaderboard))).value
    }

    /// The first leaderboards with held results, in the order of their IDs. None while nodes of 0.3.0 are running.
    package func heldResults(of project: String, limit: Int) async throws(ServiceError) -> [HeldResults] {
        guard clusterSupports(revision: 4), !hasOlderRegions else { return [] }
        let results = try await keysOfShards(of: project).concurrentResults { key throws(ServiceError) in
            try await self.answer(HeldResultsQuestion(key: key)).value
        }
        // During a split, several keys reach the same shard.
        var (listed, seen) = ([HeldResults](), Set<LeaderboardKey>())
        for result in results { listed += try result.get().filter { seen.insert($0.leaderboard).inserted } }
        var found: [HeldResults] = []
        for held in listed.sorted(by: { $0.leaderboard.id < $1.leaderboard.id }).prefix(limit) {
            if let loaded = held.seasons.isEmpty ? try await heldResults(of: held.leaderboard) : held {
                found.append(loaded)
            }
        }
        return found
    }

    /// Loads the leaderboard if it is on disk. Nil if none of its results is held.
    package func heldResults(of key: LeaderboardKey) async throws(ServiceError) -> HeldResults? {
        try await answer(HeldResultsQuestion(key: key)).value.first { $0.leaderboard == key && !$0.seasons.isEmpty }
    }
}

extension WinnerPage {
    fileprivate mutating func append(_ later: WinnerPage) {
        winners += later.winners
        withheldCount += later.withheldCount
        next = later.next
    }
}
