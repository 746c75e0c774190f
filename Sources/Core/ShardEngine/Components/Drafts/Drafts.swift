package import Leaderboards
package import ShardModel

/// The second side of a leaderboard that is being re-ranked. It follows new scores and closings until it is dropped.
package struct Drafts {
    let shard: Shard

    /// Deletes the draft, if there is one. Users whom an adopted replay left out stay out.
    package func dropDraft(of key: LeaderboardKey, into record: inout RecordBuilder) throws(Refusal) {
        let leaderboard = try shard.resident(key, at: record.time)
        if leaderboard.isPlainSet { return }
        try settleLevels(of: key, into: &record)
        try record.reserve(byteCount(toRemoveDraftOf: leaderboard, &record))
        deleteLegacyDraft(of: leaderboard, into: &record)
        removeDraft(of: leaderboard, into: &record)
        try settleLevels(of: key, into: &record)
    }

    /// What `removeDraft` logs, apart from a few short operations.
    func byteCount(toRemoveDraftOf leaderboard: Leaderboard, _ record: inout RecordBuilder) -> Int {
        guard let draft = leaderboard.draft else { return 0 }
        var replays = leaderboard.replays
        replays.draft = nil
        let users = draft.state.isAdopted ? leaderboard.users(in: Note.leftOutUsers) : []
        var count = 256 + byteCount(toNote: users, under: Note.cutoff, &record)
        count += record.measure(DraftOperation(leaderboard: 0, change: .store(replays)))
        return count + byteCount(toDiscardDraftSlotsOf: leaderboard, &record)
    }

    func byteCount(toDiscardDraftSlotsOf leaderboard: Leaderboard, _ record: inout RecordBuilder) -> Int {
        let operation = DraftOperation(leaderboard: 0, change: .discard(slot: leaderboard.seasons.count))
        return leaderboard.draftSlotCount * record.measure(operation)
    }

    func byteCount(
        toNote users: [[UInt8]], under key: ([UInt8]) -> NoteKey<ReplayedUser>, _ record: inout RecordBuilder
    ) -> Int {
        users.reduce(0) { count, user in
            let value = ReplayedUser(user: user, time: record.time).encoded
            return count + record.measure(NoteOperation(leaderboard: 0, key: key(user).bytes, value: value))
        }
    }

    func removeDraft(of leaderboard: Leaderboard, into record: inout RecordBuilder) {
        // Without a job to finish an exchange, a level's draft expires before the whole's.
        if leaderboard.kind.isLevel, let whole = shard.inMemory(shard.whole(of: leaderboard.key)),
            leaderboard.draft?.state.id == whole.draft?.state.id, leaderboard.lags(behind: whole)
        {
            return follow(whole, in: leaderboard, into: &record)
        }
        shard.removeNotes(Note.laggingLevels, of: leaderboard, &record)
        shard.removeNotes(Note.staleUsers.bytes, of: leaderboard, &record)
        guard let draft = leaderboard.draft else { return }
        if let time = draft.state.adoptedAt {
            for user in leaderboard.users(in: Note.leftOutUsers) {
                shard.note(Note.cutoff(of: user), ReplayedUser(user: user, time: time), in: leaderboard, &record)
            }
        }
        shard.removeNotes(Note.leftOutUsers.bytes, of: leaderboard, &record)
        discardDraftSlots(of: leaderboard, into: &record)
        updateDraft(of: leaderboard, &record) { $0 = nil }
    }

    /// Exchanges the sides of the whole or of one level.
    func exchange(
        _ leaderboard: Leaderboard, for new: LeaderboardDefinition, _ replays: ReplayRecord,
        into record: inout RecordBuilder
    ) {
        // A level's definition may lack the windows' latest changes.
        let current = (leaderboard.kind.isLevel ? replays.draft?.rules : nil) ?? leaderboard.definition
        let leaders = shard.leadingMembers(of: leaderboard)
        let outer = shard.setCause(leaderboard.draftCause(.adoption), &record)
        defer { shard.setCause(outer, &record) }
        changeDraft(.exchange(new, replays, metadataBytes: leaderboard.draftMetadataSurplus), of: leaderboard, &record)
        shard.announceLeaders(replacing: leaders, in: leaderboard, &record)
        let whole = shard.inMemory(shard.whole(of: leaderboard.key)) ?? leaderboard
        for window in new.windows where current.windows.contains(where: { $0.name == window.name && $0 != window }) {
            for slot in leaderboard.seasons where slot.window == window.name && !slot.isClosed {
                guard let end = slot.season.end, !whole.isBackfill(slot) else { continue }
                var closesAt = end.advanced(by: window.grace)
                if whole !== leaderboard, let index = whole.index(ofSeason: slot.season.id, window: slot.window) {
                    closesAt = whole.seasons[index].closesAt
                } else if let former = current.windows.first(where: { $0.name == window.name }) {
                    closesAt = whole.closing(closesAt, honouringTicketsUntil: end.advanced(by: former.grace))
                }
                let operation = EndSeasonOperation(
                    leaderboard: leaderboard.number, window: window.name, season: slot.season.id, end: end,
                    closesAt: closesAt)
                _ = shard.apply(shard.log(operation, into: &record))
            }
        }
    }

    /// Has a user's entries in the draft recomputed, after something other than a new score has changed the real ones.
    func refreshDraft(of user: [UInt8], in leaderboard: Leaderboard, into record: inout RecordBuilder) {
        guard
            leaderboard.draftSlotCount > 0 || shard.levelNumber(leaderboard.key.draft) != nil
                || leaderboard.draft.map({ $0.fill != nil || !$0.ownWindows.isEmpty }) == true
        else { return }
        if leaderboard.draft?.state.isFilled == true { leaderboard.draft?.fill?.forget(user) }
        shard.note(Note.stale(user), ReplayedUser(user: user, time: record.time), in: leaderboard, &record)
    }

    /// Whether the draft keeps a left-out player's entries for an undo, and the history may not have their scores. A
    /// correction then changes them directly, since `refreshDraft` would replace them with the real ones.
    func hasOnlyCopy(ofEntriesOf user: [UInt8], in whole: Leaderboard) -> Bool {
        guard let draft = whole.draft, draft.state.isAdopted, draft.state.isFilled, !draft.state.usesHistory,
            draft.rebuiltWindows.isEmpty
        else { return false }
        return whole[Note.leftOut(user)] != nil && whole[Note.stale(user)] == nil
    }

    func eraseReplayNotes(of user: [UInt8], in leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        if let fill = leaderboard.draft?.fill {
            if fill.tallies[user] != nil, let member = leaderboard.members.find(user) {
                fill.erased.append(member)
            }
            fill.forget(user)
            fill.erasedAt[user] = record.time
        }
        for key in [Note.cutoff(of: user), Note.leftOut(user), Note.stale(user)] {
            shard.note(key, nil, in: leaderboard, &record)
        }
    }

    /// Stores a changed state, which abandons a fill in progress.
    func updateDraft(of leaderboard: Leaderboard, _ record: inout RecordBuilder, _ change: (inout DraftState?) -> Void)
    {
        var replays = leaderboard.replays
        change(&replays.draft)
        changeDraft(.store(replays), of: leaderboard, &record)
    }

    /// Marks this point for readers of the history, by a new version of the same definition.
    func mark(_ leaderboard: Leaderboard, into record: inout RecordBuilder) -> DraftFill.Mark {
        let outer = shard.setCause(leaderboard.draftCause(.mark), &record)
        defer { shard.setCause(outer, &record) }
        shard.redefine(leaderboard, leaderboard.definition, into: &record)
        return (leaderboard.definition.version, record.time)
    }
}

extension Leaderboard {
    fileprivate func draftCause(_ kind: EventCause.Kind) -> EventCause? {
        EventCause(kind, in: self, number: Int64(definition.version), name: Array((draft?.state.id ?? "").utf8))
    }

    var isDraftReady: Bool {
        draft?.state.isFilled == true && users(in: Note.staleUsers, limit: 1).isEmpty && !hasLaggingLevels
    }

    /// What an exchange adds to the project's holdings, apart from metadata.
    var draftGrowth: Holdings {
        var count = draftIndex(of: nil) == nil ? 0 : -allTime.count
        for slot in exchangedSlots { count += (slot.isDraft ? 1 : -1) * (slot.board?.count ?? slot.entryCount) }
        let levels = draft?.levelGrowth ?? Holdings()
        return Holdings(entries: count + levels.entries, storedBytes: count * rules.entryBytes + levels.storedBytes)
    }

    /// Whether an exchange would add more than twice a hard plan. A draft isn't charged, but grows with its own windows.
    var isDraftOversized: Bool {
        guard let allowance = account?.allowance, allowance.isCapped else { return false }
        let (growth, limits) = (draftGrowth, allowance.limits)
        return growth.entries / 2 > limits.entriesMax ?? .max || growth.storedBytes / 2 > limits.storedBytesMax ?? .max
    }

    /// How many more bytes of metadata the draft has than the boards that it replaces.
    fileprivate var draftMetadataSurplus: Int {
        let boards = exchangedSlots.compactMap(\.board) + (draftIndex(of: nil) == nil ? [] : [allTime])
        return boards.reduce(0) { $0 + ($1.isDraft ? $1.metadataByteCount : -$1.metadataByteCount) }
    }
}

extension Drafts: ShardComponent {
    static var storage: [ComponentStorage] {
        [
            .notes([
                "K": ReplayedUser.self, "N": ReplayedUser.self, "O": ReplayedUser.self, "L": Scoring.self,
                "M": ReplayRecord.self, "T": Milestone.self, "\u{B3}": nil,
            ]), .keys(.legacyDraft), .memory,
        ]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) throws(Refusal) {
        switch event {
        // It has the old scores, which adopting or undoing it would bring back. None can start during the clear.
        case .levelClear(let whole, _): try dropDraft(of: whole.key, into: &record)
        case .erasure(let erasure), .selfErasure(let erasure):
            let (leaderboard, user) = (erasure.leaderboard, erasure.user)
            erasure.changes.append { eraseReplayNotes(of: user, in: leaderboard, &$0) }
        // `RestoreSource.settle` has removed the draft.
        case .partialRestore: break
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .projectErasure, .purge, .closing, .rewrite,
            .retirement:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }

    func holds(on prize: Prize) -> PrizeHolds {
        prize.leaderboard.hasLaggingLevels ? .busy : []
    }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {
        data.excludedUntil = leaderboard.excludedUntil(user)
    }
}

extension Shard {
    package var drafts: Drafts { Drafts(shard: self) }
}
