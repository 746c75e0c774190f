package import Leaderboards
package import ShardModel

/// Tells players who has overtaken them, and what became of their runs. News isn't stored: a read compares rankings with
/// the player's `ReadMark`s, and runs with their `VerdictMark`s.
///
/// Invariant: a leaderboard has none of these notes, and its scores write none, until a player marks it as read.
package struct Inboxes {
    let shard: Shard

    /// Stores the marks of a read, unless later ones are there.
    package func markRead(
        _ updates: [InboxNews.Update], by user: [UInt8], _ key: LeaderboardKey, into record: inout RecordBuilder
    ) throws(Refusal) {
        let whole = try shard.resident(key, at: record.time)
        // The player may have been removed since the read.
        guard whole.kind == .leaderboard, let member = whole.members.find(user), whole.allTime.slot(of: member) != nil
        else { return }
        var changes = obsoleteNotes(of: user, in: whole).map { DirectoryNote($0, nil) }
        if whole.members.notes[InboxNote.start] == nil {
            changes.append(DirectoryNote(InboxNote.start, InboxStart(at: whole.time(at: record.time)).encoded))
        }
        for update in updates {
            let key = InboxNote.marks(of: user) + update.ranking.encoded
            if let stored: ReadMark = whole.members.notes.decoded(key), stored.at > update.mark.at { continue }
            changes.append(DirectoryNote(key, update.mark.encoded))
        }
        try store(changes, in: whole, &record)
    }

    func store(_ changes: [DirectoryNote], in whole: Leaderboard, _ record: inout RecordBuilder) throws(Refusal) {
        var (growth, logged) = (0, 0)
        for change in changes {
            growth += self.growth(by: change, in: whole)
            logged += record.measure(NoteOperation(leaderboard: whole.number, key: change.key, value: change.value))
        }
        try shard.account(of: whole.key.project).currentShare?.require(extraBytes: growth)
        try shard.account(of: whole.key.project).require(Holdings(storedBytes: growth))
        try record.reserve(logged)
        for change in changes { shard.setNote(change.key, change.value, in: whole, &record) }
    }

    /// Part of applying a player's removal or expiry, so it logs nothing.
    func dropNotes(of user: UnsafeRawBufferPointer, from leaderboard: Leaderboard) {
        guard leaderboard.hasNotes, leaderboard.kind == .leaderboard,
            user.count <= LeaderboardDefinition.userByteCountMax
        else { return }
        for prefix in [InboxNote.marks(of: Array(user)), InboxNote.records(of: Array(user))]
        where leaderboard.members.notes.contains(prefix: prefix) {
            leaderboard.changeNotes { $0.removeAll(withPrefix: prefix) }
        }
    }

    private func growth(by change: DirectoryNote, in whole: Leaderboard) -> Int {
        func size(_ value: [UInt8]?) -> Int { value.map { change.key.count + $0.count + 4 } ?? 0 }
        return size(change.value) - size(whole.members.notes[change.key])
    }

    /// Some of a player's notes about levels and windows that no longer exist.
    private func obsoleteNotes(of user: [UInt8], in whole: Leaderboard) -> [[UInt8]] {
        var keys: [[UInt8]] = []
        for prefix in [InboxNote.marks(of: user), InboxNote.records(of: user)] {
            for note in whole.members.notes.first(256, withPrefix: prefix) where keys.count < 16 {
                guard let ranking = try? WatchedRanking.decode(Array(note.key[prefix.count...])) else { continue }
                let level = BoardSelector(dimension: ranking.dimension, value: ranking.value)
                let hasLevel = level.value == nil || shard.levelNumber(of: level, in: whole) != nil
                if !hasLevel || ranking.window.map(whole.form.windowNames.contains) == false { keys.append(note.key) }
            }
        }
        return keys
    }

    /// Notes the new and the former leader wherever a score has taken the lead.
    @inline(never)
    func noteLeaders(
        after outcome: borrowing SubmissionOutcome, of user: UnsafeRawBufferPointer, in whole: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        guard whole.hasNotes, outcome.takesLead || outcome.levels.contains(where: { $0.outcome.takesLead }),
            whole.members.notes[InboxNote.start] != nil
        else { return }
        noteLeaders(after: outcome, of: Array(user), on: BoardSelector(), in: whole, &record)
        for level in outcome.levels {
            let selector = BoardSelector(dimension: level.dimension, value: level.value)
            noteLeaders(after: level.outcome, of: Array(user), on: selector, in: whole, &record)
        }
    }

    private func noteLeaders(
        after outcome: SubmissionOutcome, of user: [UInt8], on level: BoardSelector, in whole: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        var led: [(window: String?, season: String?)] = isRise(outcome.previousRank, outcome.rank) ? [(nil, nil)] : []
        for each in outcome.windows where isRise(each.previousRank, each.rank) {
            led.append((each.window, each.season))
        }
        for (window, season) in led {
            let ranking = WatchedRanking(window: window, dimension: level.dimension, value: level.value)
            guard let view = view(of: ranking, in: whole, now: record.time), view.season?.id == season else { continue }
            // The former leader has no note yet if a ban or a strike made them first.
            let former = outcome.isHidden || view.total < 2 ? [] : view.entries(1..<2, metadata: false)
            for holder in [user] + former.map(\.user) {
                let key = InboxNote.records(of: holder) + ranking.encoded
                let old: HeldRecord? = whole.members.notes.decoded(key)
                let value = HeldRecord(season: season, at: record.time, count: (old?.count ?? 0) + 1).encoded
                let growth = Holdings(storedBytes: growth(by: DirectoryNote(key, value), in: whole))
                // The score counts even if there is no room for this.
                guard record.hasRoom(for: record.reservedByteCount + record.room.scoreByteCountMax),
                    (try? shard.account(of: whole.key.project).require(growth)) != nil
                else { return }
                shard.setNote(key, value, in: whole, &record)
            }
        }
    }

    /// Nil for a snapshot, for a ranking that is off or decides nothing, and while a window has no running season.
    func view(of ranking: WatchedRanking, in whole: Leaderboard, now: Timestamp) -> BoardView? {
        if let window = ranking.window, whole.showsAllTime(window) { return nil }
        if ranking.dimension == nil, whole.form.definition.isDecidedOnLevels(in: ranking.window) { return nil }
        let selector = BoardSelector(window: ranking.window, dimension: ranking.dimension, value: ranking.value)
        guard !whole.form.definition.isOff(selector), let view = try? shard.view(of: whole, selector, now: now) else {
            return nil
        }
        return view.season?.end ?? .never > whole.time(at: now) ? view : nil
    }
}

private func isRise(_ previous: Rank?, _ rank: Rank?) -> Bool { rank?.number == 1 && previous?.number != 1 }

extension SubmissionOutcome {
    fileprivate var takesLead: Bool {
        isRise(previousRank, rank) || windows.indices.contains { isRise(windows[$0].previousRank, windows[$0].rank) }
    }
}

extension Inboxes: ShardComponent {
    static var storage: [ComponentStorage] {
        [
            .notes([
                "\u{D3}": InboxStart.self, "\u{D4}": ReadMark.self, "\u{D5}": HeldRecord.self,
                "\u{D6}": [VerdictMark].self,
            ])
        ]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .erasure(let erasure), .selfErasure(let erasure):
            guard erasure.user.count <= LeaderboardDefinition.userByteCountMax else { return }
            erasure.removeNotes(InboxNote.marks(of: erasure.user))
            erasure.removeNotes(InboxNote.records(of: erasure.user))
            erasure.removeNotes(InboxNote.verdicts(of: erasure.user))
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// Marks describe other players' entries, and the export's events show the records.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var inboxes: Inboxes { Inboxes(shard: self) }
}
