import Leaderboards
import ShardModel

extension Drafts {
    /// Logs and applies a change.
    func changeDraft(_ change: DraftOperation.Change, of leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        shard.log(DraftOperation(leaderboard: leaderboard.number, change: change), into: &record)
        guard apply(change, to: leaderboard) else { preconditionFailure("the change doesn't fit the draft") }
    }

    func replay(_ operation: DraftOperation, reading read: (SealedSeason) throws(LoadError) -> Void) throws(ReplayError)
    {
        let leaderboard = shard.residentLeaderboard(operation.leaderboard)
        if case .reorder(let slot, _, _) = operation.change, leaderboard.isDraftSlot(slot) {
            try shard.require(leaderboard.seasons[slot].name, of: leaderboard.number, reading: read)
        }
        guard !leaderboard.isPlainSet, apply(operation.change, to: leaderboard) else {
            throw .outcomeDiffers("draft of \(leaderboard.key)")
        }
    }

    /// False if the change doesn't fit the leaderboard.
    private func apply(_ change: DraftOperation.Change, to leaderboard: Leaderboard) -> Bool {
        switch change {
        case .store(let replays):
            leaderboard.store(replays)
            shard.mayHaveNotes = true
        case .open(let window, let season, let closesAt):
            guard window.isDraftWindow, leaderboard.draft != nil else { return false }
            leaderboard.openDraftSlot(window: window, season, closesAt: closesAt)
        case .seal(let slot):
            guard leaderboard.isDraftSlot(slot) else { return false }
            leaderboard.closeSeason(at: slot)
        case .discard(let slot):
            guard leaderboard.isDraftSlot(slot) else { return false }
            let prefix = leaderboard.seasons[slot].note.prefix
            leaderboard.changeNotes { $0.removeAll(withPrefix: prefix) }
            leaderboard.removeSeason(at: slot)
        case .score(let user, let score, let other, let slots):
            let whole = leaderboard.kind.isLevel ? shard.inMemory(shard.whole(of: leaderboard.key)) : leaderboard
            let fill = whole?.draft?.fill
            guard slots.allSatisfy({ leaderboard.enter(score, of: user, by: other, intoDraftSlot: $0, fill) }) else {
                return false
            }
        case .reorder(let slot, let user, let index):
            guard let (board, member) = leaderboard.find(user, inDraftSlot: slot), let entry = board.slot(of: member)
            else { return false }
            board.move(entry, toIndex: index)
            leaderboard.seasonSlots[slot].markRewritten()
        case .addMember(let user):
            guard 1...LeaderboardDefinition.userByteCountMax ~= user.count else { return false }
            _ = user.withUnsafeBytes { leaderboard.addMember(named: $0) }
        case .exchange(let definition, let replays, let metadataBytes):
            guard let draft = leaderboard.draft else { return false }
            if !leaderboard.kind.isLevel { shard.idempotencyKeys.rewriteOutcomes(of: leaderboard, for: definition) }
            leaderboard.exchange(with: draft, definition, replays, at: shard.time)
            leaderboard.members.size.storedBytes &+= metadataBytes
        }
        shard.changed(leaderboard)
        leaderboard.enlist()
        return true
    }
}

extension Leaderboard {
    fileprivate func isDraftSlot(_ index: Int) -> Bool { seasons.indices.contains(index) && seasons[index].isDraft }

    fileprivate func find(_ user: [UInt8], inDraftSlot index: Int) -> (Board, member: UInt32)? {
        guard isDraftSlot(index), let board = seasons[index].board else { return nil }
        return members.find(user).map { (board, $0) }
    }

    fileprivate func openDraftSlot(window: String, _ season: Season, closesAt: Timestamp) {
        var slot = SeasonSlot(window: window, season: season, closesAt: closesAt)
        slot.board = emptyBoard(for: slot)
        // A checkpoint in progress may have an earlier slot of this name.
        slot.isRewritten = true
        append(slot)
    }

    fileprivate func enter(
        _ score: StoredEntry, of user: [UInt8], by other: SubmissionTerms.Override?, intoDraftSlot index: Int,
        _ fill: DraftFill?
    ) -> Bool {
        guard let draft, let (board, member) = find(user, inDraftSlot: index), !seasons[index].isClosed else {
            return false
        }
        let old = board.slot(of: member).map {
            EntryState(score: board.score(of: $0), at: Timestamp(milliseconds: board.updatedAt[Int($0)]))
        }
        guard let change = draft.scoring.combine(score.score, at: score.at, by: other, with: old), change.isAccepted
        else { return true }
        score.metadata.withUnsafeBytes { metadata in
            let content = Board.Content(
                score: change.state.score, at: change.state.at, metadata: change.takesMetadata ? metadata : nil,
                isOrderedByTime: true, isSameScore: old?.score == change.state.score)
            _ = board.enter(
                member, content, values: board.slices.indices.map { members.value(of: member, dimension: $0) })
        }
        if let fill { fill.arrivals(in: seasons[index].ranking, of: self).orders[Int(member)] = fill.lastOrder }
        return true
    }
}
