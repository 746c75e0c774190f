import Leaderboards

/// Removes or moves the links of players who were erased or merged.
struct LinkRetirement: TimedWork {
    let shard: Shard

    static func due(in directory: Leaderboard) -> Due? {
        Due(nowIf: directory.hasRetiredNumbers, in: directory)
    }

    func missing(for directory: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        []
    }

    func step(in directory: Leaderboard, into record: inout RecordBuilder) -> Int {
        shard.follows.continueRetiring(in: directory, into: &record)
    }
}
