import Leaderboards

/// Settles the results whose last open review was decided.
struct ReviewedResults: TimedWork {
    let shard: Shard

    static func due(in leaderboard: Leaderboard) -> Due? {
        Due(nowIf: !leaderboard.seasonsToCheck.isEmpty, in: leaderboard)
    }

    func missing(for leaderboard: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        leaderboard.missingSeasonToCheck.map { [$0] } ?? []
    }

    func step(in leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        shard.results.settleResults(of: leaderboard, into: &record)
    }
}

/// Seals the levels of a closed season, and later announces their winners.
struct LevelPasses: TimedWork {
    let shard: Shard

    static func due(in whole: Leaderboard) -> Due? {
        Due(nowIf: whole.levelPass != nil, in: whole)
    }

    func missing(for whole: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        shard.results.missingForLevelPass(of: whole, at: now, pinning: &pinned)
    }

    func step(in whole: Leaderboard, into record: inout RecordBuilder) -> Int {
        shard.results.continueLevelPasses(of: whole, into: &record)
    }
}
