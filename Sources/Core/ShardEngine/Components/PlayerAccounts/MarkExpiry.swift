import Leaderboards

/// Removes the expired marks of a player directory.
struct MarkExpiry: TimedWork {
    let shard: Shard

    static func due(in directory: Leaderboard) -> Due? {
        Due(at: directory.nextMarkSweep)
    }

    func missing(for directory: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        []
    }

    func step(in directory: Leaderboard, into record: inout RecordBuilder) -> Int {
        shard.accounts.removeExpiredMarks(from: directory, into: &record)
    }
}
