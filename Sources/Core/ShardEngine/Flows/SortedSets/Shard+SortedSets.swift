package import Leaderboards
import RankTrees
package import ShardModel

// Sorted sets for the commands of the Redis protocol. Precondition: everything that `missing(for:)` returns is loaded.
extension Shard {
    /// Sets the score of a member. For a leaderboard with a definition, its rules decide.
    ///
    /// - Parameters:
    ///   - set: the set of `key`; if nil, a plain one is created
    ///   - known: the member's slot, if it was looked up
    ///   - seed: a random number, which may be used for several sets
    ///   - isExempt: whether the entry is a copy, which has no event, and whose limits were already checked
    package func set(
        _ member: UnsafeRawBufferPointer, known: UInt32? = nil, to score: Double, in set: inout SortedSet?,
        of key: LeaderboardKey,
        seed: UInt64, isExempt: Bool = false, into record: inout RecordBuilder
    ) throws(Refusal) -> SetChange {
        guard admits(memberOf: member.count) else { throw .unknownUser }
        if !isExempt, fences.omits(member, in: key.project, at: record.time) { return .unchanged }
        let target: SortedSet
        if let set {
            target = set
            if !isExempt, target.isPlain {
                try quotas.requireBudget(forEntryOf: member, known: known, in: target.leaderboard)
            }
        } else {
            if !isExempt { try quotas.requireBudget(forLeaderboard: key, member: member) }
            target = try makeSortedSet(key, seed: seed, into: &record)
        }
        set = target
        guard target.isPlain else {
            let integer = target.hasIntegers ? Int64(exactly: score) : nil
            return try enterScore(member, integer.map { .integer($0) } ?? .decimal(score), to: target, into: &record)
        }
        let leaderboard = target.leaderboard
        let bits = target.bits(of: score)
        if target.isAdopted, !isExempt, member.isPlayer {
            // A refusal deletes a set that was just created.
            defer { if leaderboard.allTime.count == 0 { set = nil } }
            return try adoptions.enter(member, bits: bits, intoAdopted: leaderboard, &record)
        }
        let outcome = enter(member, known: known, bits: bits, into: leaderboard)
        guard let outcome else { return .unchanged }
        log(SetEntryOperation(leaderboard: leaderboard.number, member: member, bits: bits), outcome, &record)
        return outcome.oldRank == nil ? .added : .changed
    }

    /// Adds to a score in a plain set with one look-up of the member, and returns the sum. Where that would fail, or in an adopted set, it
    /// changes nothing and returns nil.
    package func increment(
        _ member: UnsafeRawBufferPointer, known: UInt32?, by amount: Double, in set: SortedSet,
        into record: inout RecordBuilder
    ) -> Double? {
        let leaderboard = set.leaderboard
        guard set.isPlain, !set.isAdopted, amount.isFinite, admits(memberOf: member.count),
            !fences.omits(member, in: leaderboard.key.project, at: record.time),
            (try? quotas.requireBudget(forEntryOf: member, known: known, in: leaderboard)) != nil
        else { return nil }
        let slot = known ?? leaderboard.members.member(named: member)
        let sum = (set.score(ofSlot: slot) ?? 0) + amount
        let bits = set.bits(of: sum)
        if let outcome = enter(member, known: slot, bits: bits, into: leaderboard) {
            log(SetEntryOperation(leaderboard: leaderboard.number, member: member, bits: bits), outcome, &record)
        }
        return sum
    }

    /// Removes a member's entry, and deletes a plain set with its last one. False if there is no entry.
    package func remove(
        _ member: UnsafeRawBufferPointer, from set: SortedSet, levels: SetLevels? = nil,
        into record: inout RecordBuilder
    ) -> Bool {
        guard set.score(of: member) != nil else { return false }
        if !set.isPlain { takeDueSnapshotsThatFit(of: set.leaderboard, into: &record) }
        _ = removeFromOpenBoards(member, of: set.leaderboard, into: &record)
        for level in (levels ?? self.levels(of: set, toRemove: 1)).candidates(for: member)
        where level.findMember(member) != nil {
            closeLaggingSeasons(of: level, in: set.leaderboard, into: &record)
            takeDueSnapshotsThatFit(of: level, into: &record)
            _ = removeFromOpenBoards(member, of: level, into: &record)
        }
        if set.isPlain, set.count == 0 { delete(set, into: &record) }
        return true
    }

    /// The levels of a set's leaderboard, to be looked up once for all members that a command removes.
    package func levels(of set: SortedSet, toRemove count: Int) -> SetLevels {
        SetLevels(levelNumbers(of: set.leaderboard).map(residentLeaderboard), of: set.leaderboard, lookupCount: count)
    }

    private func makeSortedSet(
        _ key: LeaderboardKey, seed: UInt64, into record: inout RecordBuilder
    ) throws(Refusal) -> SortedSet {
        values.deleteIfExpired(key, into: &record)
        // The key belongs to a level, which `sortedSet` hides.
        if numbers[key] != nil { throw .leaderboardExists }
        try requireRoomForLeaderboard(in: key.project)
        adoptions.watchLeader(of: key, at: record.time)
        adoptions.announce(.created, of: key, &record)
        return SortedSet(leaderboard: define(key, .plainSet, seed: seed, into: &record))
    }

    /// Whether a plain set can have a member of this length.
    package func admits(memberOf byteCount: Int) -> Bool { byteCount <= MemberTable.nameBytesMax }

    /// Submits a score to a leaderboard, whose rules decide about the result.
    package func enterScore(
        _ member: UnsafeRawBufferPointer, _ score: Column.Value, to set: SortedSet, into record: inout RecordBuilder
    ) throws(Refusal) -> SetChange {
        guard 1...LeaderboardDefinition.userByteCountMax ~= member.count else { throw .unknownUser }
        // A tournament may need sealed seasons, which nobody has loaded for this command.
        if set.leaderboard.form.isTournament { throw .leaderboardExists }
        if set.leaderboard.kind.isInTrash { throw .unknownLeaderboard }
        if fences.omits(member, in: set.leaderboard.key.project, at: record.time) { return .unchanged }
        try submitter.submitValue(score, of: member, to: set.leaderboard, into: &record)
        guard spareOutcome.isAccepted else { return .unchanged }
        guard let previous = spareOutcome.previousScore else { return .added }
        // A later run with the same score changes only the time.
        return previous == spareOutcome.score ? .unchanged : .changed
    }
}
