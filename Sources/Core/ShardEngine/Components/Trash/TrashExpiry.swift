import Leaderboards
import ShardModel

/// Discards a deleted leaderboard at the end of its time in the trash.
struct TrashExpiry: TimedWork {
    let shard: Shard

    static func due(in leaderboard: Leaderboard) -> Due? {
        Due(at: DeletedLeaderboard(trashKey: leaderboard.key)?.expiresAt)
    }

    func missing(for leaderboard: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        []
    }

    func step(in leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        shard.discard(leaderboard.number, into: &record)
        return 1
    }
}
