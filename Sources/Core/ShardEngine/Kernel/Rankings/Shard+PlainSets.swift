package import Leaderboards
import RankTrees
import ShardModel

// The entries of plain sets, which have no definition and no rules.

extension Shard {
    /// The effect on an entry.
    package enum SetChange: Sendable {
        case added, changed, unchanged
    }

    /// The set of a key; nil if it has expired by `now`, the time of the record or query.
    package func sortedSet(_ key: LeaderboardKey, at now: Timestamp) -> SortedSet? {
        guard let number = numbers[key] else { return nil }
        let leaderboard = residentLeaderboard(number)
        // Clients have access to a level only through its leaderboard.
        guard leaderboard.kind.holdsSortedSet || leaderboard.kind.mayOwnLevels, !leaderboard.isExpired(at: now) else {
            return nil
        }
        leaderboard.lastUse = now
        return SortedSet(leaderboard: leaderboard)
    }

    @inline(__always)
    func log(_ operation: SetEntryOperation, _ outcome: RankForest.Outcome, _ record: inout RecordBuilder) {
        begin(.setEntry, in: &record)
        operation.write(to: &record.writer)
        record.writer.writeVarint(UInt64(outcome.newRank))
    }

    func noteChanges(ofEntries count: Int, in leaderboard: Leaderboard) {
        leaderboard.account?.counters.setEntriesChanged &+= numericCast(count)
        leaderboard.changeCount += UInt64(count - 1)
        changed(leaderboard)
    }

    /// Sets the score of a member in a plain set, live or in a replay. Nil if the score is the same.
    func enter(
        _ member: UnsafeRawBufferPointer, known: UInt32? = nil, bits: UInt64, into leaderboard: Leaderboard
    ) -> RankForest.Outcome? {
        savepoint?.willChange(member, in: leaderboard)
        let slot = known ?? leaderboard.members.member(named: member)
        let board = leaderboard.allTime
        let outcome: RankForest.Outcome?
        if board.takesScoresOnly {
            outcome = board.place(slot, named: member, key: leaderboard.rules.coding.key(ofBits: bits))
        } else {
            outcome = enterWithDetours(slot, bits: bits, into: board)
        }
        if outcome != nil { noteChanges(ofEntries: 1, in: leaderboard) }
        return outcome
    }

    /// For sets with metadata or the like, which can only come from HTTP.
    private func enterWithDetours(_ slot: UInt32, bits: UInt64, into board: Board) -> RankForest.Outcome? {
        var score = Score()
        score.append(bits: bits, type: .decimal)
        if let existing = board.slot(of: slot), board.score(of: existing) == score { return nil }
        let content = Board.Content(score: score, at: time, metadata: UnsafeRawBufferPointer(start: nil, count: 0))
        let placed = board.enter(slot, content, values: [])
        return RankForest.Outcome(
            oldRank: placed.previousRank.map { $0.number - 1 }, newRank: placed.rank.number - 1)
    }

    /// Deletes a set, or a leaderboard with all its boards.
    package func delete(_ set: SortedSet, into record: inout RecordBuilder) {
        if set.isPlain { Components.willDelete(set: set.leaderboard.key, in: self, into: &record) }
        deleteLevels(of: set.leaderboard.number, into: &record)
        discard(set.leaderboard.number, into: &record)
    }

    func apply(_ operation: DeadlineOperation) {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        savepoint?.willChangeDeadline(of: leaderboard)
        leaderboard.deadline = operation.deadline
        deadlines[operation.leaderboard] = operation.deadline
        changed(leaderboard)
    }

    func log(_ recipe: Recipe, of key: LeaderboardKey, in target: Leaderboard, _ record: inout RecordBuilder) {
        let operation = DeriveOperation(
            leaderboard: target.number, id: key.id, recipe: recipe, content: target.plainContent)
        log(operation, into: &record)
    }
}

extension Leaderboard {
    /// Of a plain set or a value store.
    var plainContent: ContentHash { kind.holdsValues ? members.notes.content : allTime.content }
}
