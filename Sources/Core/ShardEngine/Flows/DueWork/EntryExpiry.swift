import Leaderboards
import RankTrees
import ShardModel

extension Shard {
    /// Removes entries of members who have sent no score for long, until the step is large enough. Returns how many,
    /// and at least 1 if its search must go on.
    func removeExpired(from leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        if leaderboard.kind.holdsValues { return keyspace.removeExpiredValues(from: leaderboard, into: &record) }
        guard leaderboard.form.expires else { return 0 }
        let now = leaderboard.time(at: record.time)
        var whole: Leaderboard?
        if leaderboard.kind.isLevel, let number = numbers[self.whole(of: leaderboard.key)] {
            guard case .resident(let loaded)? = leaderboards[number] else { return 0 }
            whole = loaded
            // Levels don't know that a tournament closes early.
            if record.hasRoomForDueWork { closeLaggingSeasons(of: leaderboard, in: loaded, into: &record) }
        }
        let leaders = leaders(of: leaderboard)
        let (outer, leading) = (record.cause, Set(leadingMembers(of: leaderboard).values))
        var leadersCause = outer
        defer {
            setCause(leadersCause, &record)
            announceLeaders(since: leaders, into: &record)
            setCause(outer, &record)
        }
        var count = 0
        let isComplete = leaderboard.scanForExpired(at: now) { member in
            if !record.hasRoomForDueWork || count == Leaderboard.ExpiryScan.removalCountMax { return false }
            count += 1
            let name = leaderboard.members.name(of: member)
            if let day = whole?.lastDay(ofActive: name, at: now), day > leaderboard.members.days[Int(member)] {
                carryOut(PostponeExpiryOperation(leaderboard: leaderboard.number, user: name, day: day), into: &record)
                return true
            }
            let lastDay = Int64(leaderboard.members.days[Int(member)])
            setCause(EventCause(.expiry, in: leaderboard, number: lastDay, name: name), &record)
            if leading.contains(name) { leadersCause = record.cause }
            name.withUnsafeBytes { user in
                let operation = WithdrawalOperation(
                    leaderboard: leaderboard.number, user: user, loss: leaderboard.loss(of: member), .expired)
                _ = apply(log(operation, into: &record))
            }
            return true
        }
        record.work += min(leaderboard.members.table.slotCapacity / 64 + count / 4, Self.dueWorkMax)
        return isComplete ? count : max(count, 1)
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
        if count > 0, leaderboard.kind.isLevel { shard.inMemory(shard.whole(of: leaderboard.key))?.recheck() }
        return count
    }
}
