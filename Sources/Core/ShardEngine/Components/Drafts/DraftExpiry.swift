import Leaderboards

/// Removes a draft when its time is over.
struct DraftExpiry: TimedWork {
    let shard: Shard

    static func due(in leaderboard: Leaderboard) -> Due? {
        Due(at: leaderboard.draft?.state.expiresAt)
    }

    func missing(for leaderboard: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        []
    }

    func step(in leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        guard leaderboard.draft?.state.expiresAt ?? .never <= record.time else { return 0 }
        let count = shard.drafts.byteCount(toRemoveDraftOf: leaderboard, &record)
        guard record.hasRoom(for: count) else { return 0 }
        shard.drafts.removeDraft(of: leaderboard, into: &record)
        return 1
    }
}
