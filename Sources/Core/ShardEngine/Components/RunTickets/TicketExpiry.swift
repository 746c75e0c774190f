import Leaderboards

/// Forgets used tickets once they have expired.
struct TicketExpiry: TimedWork {
    let shard: Shard

    static func due(in whole: Leaderboard) -> Due? {
        Due(at: whole.nextTicketSweep, in: whole)
    }

    func missing(for whole: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        []
    }

    func step(in whole: Leaderboard, into record: inout RecordBuilder) -> Int {
        shard.tickets.forgetExpired(in: whole, into: &record)
    }
}
