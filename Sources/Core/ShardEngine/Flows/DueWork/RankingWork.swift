import Leaderboards
import ShardModel

/// Closes the seasons whose grace period is over.
struct SeasonClosing: TimedWork {
    let shard: Shard

    static func due(in leaderboard: Leaderboard) -> Due? {
        Due(at: leaderboard.nextClosing, in: leaderboard)
    }

    func missing(for leaderboard: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        // A part keeps the seasons that the results of its whole need.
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

/// Removes the entries of idle players, and a value store's expired values.
struct EntryExpiry: TimedWork {
    let shard: Shard

    static func due(in leaderboard: Leaderboard) -> Due? {
        Due(at: leaderboard.nextExpiry, in: leaderboard)
    }

    func missing(for leaderboard: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        // A player stays on a level while they play any other.
        guard leaderboard.form.expires else { return [] }
        return shard.missingWhole(shard.whole(of: leaderboard.key)).map { [$0] } ?? []
    }

    func step(in leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        let count = shard.removeExpired(from: leaderboard, into: &record)
        if count > 0, leaderboard.kind.isPart { shard.inMemory(shard.whole(of: leaderboard.key))?.recheck() }
        return count
    }
}

/// Frees what the dropped seasons of a large leaderboard have left.
struct SeasonCleanup: TimedWork {
    let shard: Shard

    static func due(in leaderboard: Leaderboard) -> Due? {
        Due(nowIf: leaderboard.isCleaningUp, in: leaderboard)
    }

    func missing(for leaderboard: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        []
    }

    func step(in leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        shard.continueCleanup(of: leaderboard, into: &record)
    }
}
