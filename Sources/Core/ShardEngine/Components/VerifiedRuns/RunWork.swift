import Leaderboards

/// Asks for verdicts on unverified entries that have moved up.
struct RunChecks: TimedWork {
    let shard: Shard

    static func due(in owner: Leaderboard) -> Due? {
        var due = Due(at: owner.nextRunCheck)
        // Loading a leaderboard for a check would make another one due.
        due?.timeOnDisk = nil
        return due
    }

    func missing(for owner: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        shard.runs.missingForCheck(of: owner, at: now)
    }

    func step(in owner: Leaderboard, into record: inout RecordBuilder) -> Int {
        shard.runs.check(owner, into: &record)
    }
}
