package import Leaderboards
import ShardModel

// Expiry of plain sets. From its deadline on, a set is invisible to commands and queries, according to the time of
// their record. An operation deletes it later: before its key is reused, or in `deleteExpired`. So a replay needs no
// clock.
extension Shard {
    /// Sets or removes the deadline of a plain set. If the deadline has passed, delete the set instead.
    package func setDeadline(_ deadline: Timestamp?, of set: SortedSet, into record: inout RecordBuilder) {
        precondition(set.isPlain, "only plain sets have deadlines")
        let operation = DeadlineOperation(leaderboard: set.leaderboard.number, deadline: deadline)
        begin(.setDeadline, in: &record)
        operation.write(to: &record.writer)
        apply(operation)
    }

    func apply(_ operation: DeadlineOperation) {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        savepoint?.willChangeDeadline(of: leaderboard)
        leaderboard.deadline = operation.deadline
        deadlines[operation.leaderboard] = operation.deadline
        changed(leaderboard)
    }

    /// Whether a key's set has expired but still exists.
    func isExpired(_ key: LeaderboardKey, at now: Timestamp) -> Bool {
        numbers[key].map { deadlines.isOver($0, at: now) } ?? false
    }

    /// Deletes a key's set or value if it has expired, so that the key can be reused. Ignores a set that is only on disk: it was
    /// still alive when the caller asked what to load.
    func deleteIfExpired(_ key: LeaderboardKey, into record: inout RecordBuilder) {
        removeValueIfExpired(key, into: &record)
        guard let number = numbers[key], case .resident(let leaderboard)? = leaderboards[number],
            leaderboard.isExpired(at: record.time)
        else { return }
        delete(SortedSet(leaderboard: leaderboard), into: &record)
    }
}

// Deletion of expired sets in the background.
extension Shard {
    /// The next time at which `deleteExpired` has something to do.
    package var nextExpiry: Timestamp? { deadlines.earliest }

    /// Up to `countMax` expired sets. Read the manifests of those in `stored` before deleting them.
    package func expiredSets(at now: Timestamp, countMax: Int) -> (numbers: [UInt32], stored: [StoredLeaderboard]) {
        let numbers = deadlines.due(at: now, countMax: countMax)
        let stored = numbers.compactMap { number -> StoredLeaderboard? in
            if case .stored(let stored)? = leaderboards[number] { return stored }
            return nil
        }
        return (numbers, stored)
    }

    /// Deletes those of the sets that are still expired. A set on disk is skipped unless `pieces` includes its pieces.
    /// Returns how many were deleted.
    package func deleteExpired(
        _ candidates: [UInt32], stored pieces: [StoredPieces] = [], into record: inout RecordBuilder
    ) -> Int {
        var count = 0
        for number in candidates where deadlines.isOver(number, at: record.time) {
            if case .stored(let stored)? = leaderboards[number] {
                guard let list = pieces.first(where: { $0.manifest == stored.manifest }) else { continue }
                pendingRetirements += list.all
            }
            if let key = leaderboards[number]?.key { announce(.deleted, of: key, &record) }
            begin(.deleteLeaderboard, in: &record)
            record.writer.writeVarint(UInt64(number))
            applyDeletion(of: number)
            count += 1
        }
        return count
    }

    /// The pieces to load before creating a leaderboard: an expired set with the same key, which is deleted first, and
    /// the shelf that may have the key.
    package func missingForCreating(_ key: LeaderboardKey, at now: Timestamp) -> [MissingPiece] {
        isExpired(key, at: max(now, time)) ? missing(for: key) : missingShelf(of: key.project)
    }
}
