import Leaderboards

/// Hands the transactions that nobody has finished to the node.
struct OverdueSearch: TimedWork {
    let shard: Shard

    static func due(in leaderboard: Leaderboard) -> Due? {
        Due(at: leaderboard.awake?.members.states.nextSettling)
    }

    func missing(for leaderboard: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        []
    }

    func step(in leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        shard.atomicSubmissions.findOverdue(in: leaderboard, into: &record)
    }
}
