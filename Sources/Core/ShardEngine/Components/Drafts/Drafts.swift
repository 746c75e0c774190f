package import Leaderboards
package import ShardModel

/// A replay starts a draft, fills it in steps, and exchanges it with the real rankings in one operation.
/// Precondition: the pieces returned by `missing(for:)` are loaded, and for an exchange those of `missingForDraft(of:)`.
package struct Drafts {
    let shard: Shard

    /// Replaces the leaderboard's draft, unless that has the same id.
    package func startDraft(
        _ id: String, of key: LeaderboardKey, _ plan: DraftPlan, into record: inout RecordBuilder
    ) throws(Refusal) {
        let leaderboard = try shard.resident(key, at: record.time)
        if leaderboard.draft?.state.id == id { return }
        if leaderboard.isClearingLevel { throw .objection(.busy) }
        let base = plan.base ?? leaderboard.definition
        let (old, new) = plan.adoptedAt == nil ? (base, plan.rules) : (plan.rules, base)
        guard !leaderboard.isPlainSet, [old, new].allSatisfy(leaderboard.definition.hasSameShape) else {
            throw .immutable(field: "columns")
        }
        var replays = leaderboard.replays
        var state = DraftState(
            id: id, changedAt: record.time, base: base, rules: plan.rules, exclusions: replays.exclusions)
        (state.hasUsers, state.changesResults) = (!plan.users.isEmpty, plan.changesResults)
        (state.adoptedAt, state.importedOrder) = (plan.adoptedAt, plan.importedOrder)
        if var exclusion = Exclusion(plan, from: old, to: new) {
            guard replays.exclusions.count < Exclusion.countMax else {
                throw .limitReached(what: "adopted replays that leave scores out", limit: Exclusion.countMax)
            }
            exclusion.arrivedBy = plan.adoptedAt ?? .never
            if state.isAdopted { replays.exclusions.append(exclusion) } else { state.exclusions.append(exclusion) }
            state.hasExclusion = true
        }
        if let conflict = leaderboard.conflict(with: Draft(state)), !state.isAdopted {
            throw .invalid("", "immutable_field", conflict)
        }
        replays.draft = state
        try requireRoom(toCopy: replays, toLevelsOf: leaderboard)
        var count = record.measure(DraftOperation(leaderboard: 0, change: .store(replays)))
        // Other steps store the state too, and have only this much room for it.
        guard count <= shard.settings.records.commandByteCountMax else { throw shard.settings.records.refusal }
        count = 2 * count + byteCount(toNote: plan.users, under: Note.leftOut, &record)
        try record.reserve(count)
        if !state.isAdopted { try dropDraft(of: key, into: &record) }
        try record.reserve(count)
        changeDraft(.store(replays), of: leaderboard, &record)
        for user in plan.users {
            shard.note(Note.leftOut(user), ReplayedUser(user: user, time: record.time), in: leaderboard, &record)
        }
        if state.isAdopted { return }
        try beginFill(of: leaderboard, into: &record)
        // Subscribers hear of every start.
        if leaderboard.draft?.fill?.mark == nil { _ = mark(leaderboard, into: &record) }
    }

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

    private func byteCount(
        toNote users: [[UInt8]], under key: ([UInt8]) -> NoteKey<ReplayedUser>, _ record: inout RecordBuilder
    ) -> Int {
        users.reduce(0) { count, user in
            let value = ReplayedUser(user: user, time: record.time).encoded
            return count + record.measure(NoteOperation(leaderboard: 0, key: key(user).bytes, value: value))
        }
    }

    func removeDraft(of leaderboard: Leaderboard, into record: inout RecordBuilder) {
        // Without a job to finish an exchange, a level's draft expires before the whole's.
        if leaderboard.kind.isPart, let whole = shard.inMemory(shard.whole(of: leaderboard.key)),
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

    /// Nil unless the leaderboard has a draft with this id.
    package func draftStatus(_ id: String, of key: LeaderboardKey, now: Timestamp) throws(Refusal) -> DraftStatus? {
        let leaderboard = try shard.resident(key, at: now)
        guard let draft = leaderboard.draft, draft.state.id == id else { return nil }
        leaderboard.lastUse = max(now, shard.time)
        var status = DraftStatus(rules: leaderboard.definition.merging(draft.state.rules, since: draft.state.base))
        (status.isAdopted, status.usesHistory) = (draft.state.isAdopted, draft.state.usesHistory)
        measureLevels(of: leaderboard, at: now)
        // The job then calls `advanceDraft`, which ends an oversized draft.
        status.isReady = leaderboard.isDraftReady && !leaderboard.isDraftOversized
        if status.isReady { draft.isInUse = false }
        status.conflict = leaderboard.conflict(with: draft)
        status.counts = draft.state.isFilled ? draft.state.counts : draft.fill?.counts ?? DraftCounts()
        status.wanted = draft.fill?.wanted
        status.changedAt = draft.state.changedAt
        return status
    }

    /// Puts the new rules into effect, or the former ones. Does nothing unless the draft is ready and has no conflict.
    package func setDraftAdopted(
        _ isAdopted: Bool, of key: LeaderboardKey, into record: inout RecordBuilder
    ) throws(Refusal) {
        let leaderboard = try shard.resident(key, at: record.time)
        if leaderboard.hasLaggingLevels { try settleLevels(of: key, into: &record) }
        // Seasons that are over close by the rules under which they were played.
        _ = try shard.doDueWork(in: leaderboard, into: &record)
        let now = leaderboard.time(at: record.time)
        guard let draft = leaderboard.draft, draft.state.isAdopted != isAdopted, leaderboard.isDraftReady,
            leaderboard.conflict(with: draft) == nil, now < leaderboard.nextClosing ?? .never
        else { return }
        // No season should close while the levels follow.
        if leaderboard.nextClosing ?? .never < now.advanced(by: .milliseconds(levels(of: leaderboard).count)) {
            throw .objection(.busy)
        }
        if isAdopted { measureLevels(of: leaderboard, at: record.time, age: .zero) }
        if isAdopted { try leaderboard.account?.require(leaderboard.draftGrowth) }
        let current = leaderboard.definition
        var new = current.merging(draft.state.rules, since: draft.state.base)
        if current.expiry.idleDays == nil, new.expiry.idleDays != nil { new.expiry.idleSince = now.day }
        try reserveRoom(toExchange: draft, of: leaderboard, for: new, &record)
        try shard.propose(.reranking(leaderboard, new), into: &record)
        new.version = mark(leaderboard, into: &record).version + 1
        let replays = leaderboard.replays.exchanged(draft, from: current, to: new, at: record.time)
        exchange(leaderboard, for: new, replays, into: &record)
        guard leaderboard.form.hasParts else { return }
        shard.setNote(Note.laggingLevels, [], in: leaderboard, &record)
        try settleLevels(of: key, into: &record)
    }

    /// Exchanges the sides of the whole or of one level.
    func exchange(
        _ leaderboard: Leaderboard, for new: LeaderboardDefinition, _ replays: ReplayRecord,
        into record: inout RecordBuilder
    ) {
        // A level's definition may lack the windows' latest changes.
        let current = (leaderboard.kind.isPart ? replays.draft?.rules : nil) ?? leaderboard.definition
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
                }
                let operation = EndSeasonOperation(
                    leaderboard: leaderboard.number, window: window.name, season: slot.season.id, end: end,
                    closesAt: closesAt)
                _ = shard.apply(shard.log(operation, into: &record))
            }
        }
    }

    private func reserveRoom(
        toExchange draft: Draft, of leaderboard: Leaderboard, for new: LeaderboardDefinition,
        _ record: inout RecordBuilder
    ) throws(Refusal) {
        let current = leaderboard.definition
        let replays = leaderboard.replays.exchanged(draft, from: current, to: new, at: record.time)
        // The first term is for notes about leagues and groups.
        var count = shard.settings.records.scoreByteCountMax
        count += record.measure { writer in
            RedefineOperation(leaderboard: .max, definition: current).write(to: &writer)
            DraftOperation(leaderboard: 0, change: .exchange(new, replays, metadataBytes: 0)).write(to: &writer)
        }
        let changed = Set(new.windows.filter { !current.windows.contains($0) }.map(\.name))
        for slot in leaderboard.seasons where !slot.isClosed && changed.contains(slot.window) {
            if !leaderboard.isBackfill(slot) {
                count += record.measure(
                    EndSeasonOperation(
                        leaderboard: leaderboard.number, window: slot.window, season: slot.season.id, end: .never,
                        closesAt: .never))
            }
        }
        try record.reserve(count)
    }

    /// Has a user's entries in the draft recomputed, after something other than a new score has changed the real ones.
    func refreshDraft(of user: [UInt8], in leaderboard: Leaderboard, into record: inout RecordBuilder) {
        guard
            leaderboard.draftSlotCount > 0 || shard.partNumber(leaderboard.key.draft) != nil
                || leaderboard.draft.map({ $0.fill != nil || !$0.ownWindows.isEmpty }) == true
        else { return }
        if leaderboard.draft?.state.isFilled == true { leaderboard.draft?.fill?.forget(user) }
        shard.note(Note.stale(user), ReplayedUser(user: user, time: record.time), in: leaderboard, &record)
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

    /// Why the draft can't be exchanged.
    fileprivate func conflict(with draft: Draft) -> String? {
        let new = definition.merging(draft.state.rules, since: draft.state.base)
        if let slot = seasons.first(where: { draft.rebuiltWindows.contains($0.window) && isFinalResult($0) }) {
            return "The window \(slot.window) can't be replaced, since its season \(slot.season.id) has a result."
        }
        if hasUndecidedEntries,
            !Scoring(new, excluding: []).hasSameEntries(as: Scoring(definition, excluding: []))
        {
            return
                "The columns can't change while entries are unverified. Verify all entries, or turn verification off."
        }
        let changed = "The definition has changed since the replay began, and both changes can't be combined."
        if let problem = new.problems().first { return "\(changed) \(problem.field): \(problem.message)" }
        if new.windows.contains(where: { $0.snapshotsKept != nil }) { return "\(changed) It has snapshots now." }
        var touched = draft.state.base.windowsRebuilt(by: definition)
        if let window = new.contest.tournament?.window, window == definition.contest.tournament?.window {
            touched.insert(window)
        }
        return touched.intersection(draft.rebuiltWindows).min().map { "\(changed) Both concern the window \($0)." }
    }

    /// How many more bytes of metadata the draft has than the boards that it replaces.
    fileprivate var draftMetadataSurplus: Int {
        let boards = exchangedSlots.compactMap(\.board) + (draftIndex(of: nil) == nil ? [] : [allTime])
        return boards.reduce(0) { $0 + ($1.isDraft ? $1.metadataByteCount : -$1.metadataByteCount) }
    }
}

extension ReplayRecord {
    fileprivate func exchanged(
        _ draft: Draft, from old: LeaderboardDefinition, to new: LeaderboardDefinition, at time: Timestamp
    ) -> ReplayRecord {
        var (record, state) = (self, draft.state)
        (state.base, state.rules, state.adoptedAt) = (new, old, state.isAdopted ? nil : time)
        state.changedAt = time
        swap(&record.exclusions, &state.exclusions)
        if state.isAdopted {
            if state.hasExclusion { record.exclusions[record.exclusions.count - 1].arrivedBy = time }
        } else if state.hasExclusion || state.hasUsers {
            // Another adoption also leaves out what has arrived since the last one.
            if state.hasExclusion { state.exclusions[state.exclusions.count - 1].arrivedBy = .never }
            state.isFilled = false
        }
        for name in draft.rebuiltWindows {
            record.rebuiltAt[name] = new.windows.contains { $0.name == name } ? time : nil
        }
        if state.hasExclusion || state.hasUsers || old.columns != new.columns { record.recomputedAt = time }
        record.draft = state
        return record
    }
}

extension LeaderboardDefinition {
    /// Whether entries of one fit boards of the other.
    fileprivate func hasSameShape(as other: LeaderboardDefinition) -> Bool {
        columns.map(\.type) == other.columns.map(\.type) && dimensions == other.dimensions
            && runDimensions == other.runDimensions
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
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .projectErasure, .purge, .closing, .rewrite:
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
