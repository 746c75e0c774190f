import Leaderboards
import ShardModel

/// Closes the seasons whose grace period is over, in this order:
///
/// 1. Every component is asked whether the season may close. One that says no has put the closing off.
/// 2. `Shard.close` seals the ranking, and tells every component. `Results` stores the season's rewards, and settles the
///    result unless a prize is held.
/// 3. Seasons beyond those that are kept are dropped, and `SeasonCleanup` frees what large ones leave.
///
/// The levels follow: each by its own closing, or by `LevelPasses` if a prize depends on them. A held result is settled
/// later, by a moderator, by `ReviewedResults` or by `ResultRelease`. Then its prizes can be claimed (`Paying`).
struct SeasonClosing: TimedWork {
    let shard: Shard

    static func due(in leaderboard: Leaderboard) -> Due? {
        Due(at: leaderboard.nextClosing, in: leaderboard)
    }

    func missing(for leaderboard: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        // A level keeps the seasons that the results of its whole need.
        guard leaderboard.form.definition.expiry.seasonsKept != nil else { return [] }
        return shard.missingWhole(shard.whole(of: leaderboard.key)).map { [$0] } ?? []
    }

    func step(in leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        var (series, count) = (ClosingSeries(), 0)
        for slot in leaderboard.seasons where !slot.isClosed {
            guard leaderboard.closing(of: slot) <= leaderboard.time(at: record.time) else { continue }
            guard record.hasRoomForDueWork else { break }
            let logged = record.operationCount
            let closes = shard.mayClose(slot, of: leaderboard, into: &record)
            if closes { shard.close(slot, of: leaderboard, &series, into: &record) }
            if closes || record.operationCount > logged { count += 1 }
        }
        return count
    }
}

extension Shard {
    /// Seals the seasons at `instant` that are due, before a run is entered.
    ///
    /// Otherwise the whole might still count the run, and a level not: if the whole was on disk when the season ended,
    /// the level may have been sealed first.
    func closeDueSeasons(of whole: Leaderboard, at instant: Timestamp, into record: inout RecordBuilder) throws(Refusal)
    {
        guard let next = whole.nextClosing, next <= whole.time(at: record.time) else { return }
        for window in whole.definition.windows {
            guard let index = whole.index(ofSeasonAt: instant, window: window.name) else { continue }
            let slot = whole.seasons[index]
            guard !slot.isClosed, slot.closesAt <= whole.time(at: record.time) else { continue }
            try record.requireRoomForClosing()
            if mayClose(slot, of: whole, into: &record) { close(slot, of: whole, into: &record) }
        }
    }
}
