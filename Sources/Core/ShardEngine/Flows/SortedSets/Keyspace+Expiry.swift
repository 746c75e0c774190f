package import Leaderboards
import ShardModel

// Expiry of plain sets. From its deadline on, a set is invisible to commands and queries, according to the time of
// their record. An operation deletes it later: before its key is reused, or in `deleteExpired`. So a replay needs no
// clock.
extension Keyspace {
    /// Sets or removes the deadline of a plain set. If the deadline has passed, delete the set instead.
    package func setDeadline(_ deadline: Timestamp?, of set: SortedSet, into record: inout RecordBuilder) {
        precondition(set.isPlain, "only plain sets have deadlines")
        shard.apply(
            shard.log(DeadlineOperation(leaderboard: set.leaderboard.number, deadline: deadline), into: &record))
    }

    /// Removes a few. Returns how many.
    func removeExpiredValues(from store: Leaderboard, into record: inout RecordBuilder) -> Int {
        var ids: [String] = []
        store.members.notes.forEachDeadline { deadline, id in
            if deadline <= record.time { ids.append(id) }
            return deadline <= record.time && ids.count < 256
        }
        for key in ids.map({ LeaderboardKey(project: store.key.project, id: $0) }) {
            if key.purpose == .intent {
                shard.transactions.report(key, into: &record)
            } else if key.purpose == .footprint {
                shard.transactions.expire(footprint: key, into: &record)
            } else {
                shard.values.carryOut(ValueOperation(store: store.number, id: key.id, change: .remove), into: &record)
            }
        }
        store.findNextValueDeadline()
        return ids.count
    }
}

// Deletion of expired sets in the background.
extension Keyspace {
    /// The next time at which `deleteExpired` has something to do.
    package var nextExpiry: Timestamp? { shard.deadlines.earliest }

    /// Up to `countMax` expired sets. Read the manifests of those in `stored` before deleting them.
    package func expiredSets(at now: Timestamp, countMax: Int) -> (numbers: [UInt32], stored: [StoredLeaderboard]) {
        let numbers = shard.deadlines.due(at: now, countMax: countMax)
        return (numbers, numbers.compactMap { shard.leaderboards[$0]?.stored })
    }

    /// Deletes those of the sets that are still expired. A set on disk is skipped unless `pieces` includes its pieces.
    /// Returns how many were deleted.
    package func deleteExpired(
        _ candidates: [UInt32], stored pieces: [StoredPieces] = [], into record: inout RecordBuilder
    ) -> Int {
        var count = 0
        for number in candidates where shard.deadlines.isOver(number, at: record.time) {
            if case .stored(let stored)? = shard.leaderboards[number] {
                guard let list = pieces.first(where: { $0.manifest == stored.manifest }) else { continue }
                shard.checkpoints.pendingRetirements += list.all
            }
            if let key = shard.leaderboards[number]?.key { shard.adoptions.noteDeletion(of: key, &record) }
            shard.discard(number, into: &record)
            count += 1
        }
        return count
    }
}
