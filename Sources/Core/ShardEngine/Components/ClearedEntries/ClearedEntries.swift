import Leaderboards
import ShardModel

/// What a level's last clear has removed, kept in the level's own notes for seven days so that the clear can be undone.
///
/// The level also keeps these players' names, so that whatever removes or erases one finds their entries here.
struct ClearedEntries {
    let shard: Shard

    /// Starts keeping the entries of a clear, in place of an earlier one's. Returns false if it needs another step.
    func begin(at time: Timestamp, in level: Leaderboard, _ record: inout RecordBuilder) -> Bool {
        // Clearing an empty level again must not cost the undo.
        if let kept = level.clearedEntries, kept.clearedAt == time || level.allTime.count == 0 { return true }
        guard dropSome(of: level, &record) else { return false }
        shard.setNote(
            Note.clearedEntries, KeptClear(clearedAt: time, until: time.advanced(by: Level.undoTime)).encoded,
            in: level, &record)
        return true
    }

    /// Keeps the entries from expiring under an undo that has begun.
    func postponeExpiry(in level: Leaderboard, _ record: inout RecordBuilder) {
        guard let kept = level.clearedEntries else { return }
        let later = KeptClear(clearedAt: kept.clearedAt, until: record.time.advanced(by: Level.undoTime))
        shard.setNote(Note.clearedEntries, later.encoded, in: level, &record)
    }

    /// Call this before the entries are removed.
    func keep(_ entries: ClearedPlayer, in level: Leaderboard, _ record: inout RecordBuilder) {
        shard.setNote(Note.clearedPlayer(entries.user), entries.encoded, in: level, &record)
        shard.setNote(Note.clearedPlace(entries.place), entries.user, in: level, &record)
        if level.members.attachedPieces != nil { log(.keepAttachments, of: entries.user, in: level, &record) }
    }

    /// Call this after the entries have returned.
    func finishReturn(of user: [UInt8], to level: Leaderboard, _ record: inout RecordBuilder) {
        log(.returnAttachments, of: user, in: level, &record)
    }

    /// Drops a player's entries if an undo could bring a struck score back with them.
    func drop(_ user: [UInt8], ifKeeping score: RecordedScore, in level: Leaderboard, _ record: inout RecordBuilder) {
        guard let kept = level.clearedPlayer(user), let clear = level.clearedEntries,
            score.receivedAt <= clear.clearedAt
        else { return }
        let isOneScore = level.form.definition.columns.allSatisfy { $0.operator == .best }
        if !isOneScore || kept.entries.contains(where: { $0.entry.at == score.at }) { drop(user, in: level, &record) }
    }

    func drop(_ user: [UInt8], in level: Leaderboard, _ record: inout RecordBuilder) {
        log(.drop, of: user, in: level, &record)
    }

    /// Returns true once nothing is kept any longer.
    func dropSome(of level: Leaderboard, _ record: inout RecordBuilder) -> Bool {
        for _ in 0..<256 {
            guard let next = level.nextClearedPlayer else {
                shard.removeNotes(Note.clearedEntries, of: level, &record)
                return true
            }
            guard record.hasSpareRoom else { return false }
            log(.drop, of: next.user, in: level, &record)
            record.work += 1
        }
        return false
    }

    private func log(
        _ step: ClearedEntriesOperation.Step, of user: [UInt8], in level: Leaderboard, _ record: inout RecordBuilder
    ) {
        shard.carryOut(ClearedEntriesOperation(leaderboard: level.number, step: step, user: user), into: &record)
    }
}

extension ClearedEntries: TimedWork {
    static func due(in level: Leaderboard) -> Due? { Due(at: level.clearedEntries?.until) }

    func missing(for level: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] { [] }

    func step(in level: Leaderboard, into record: inout RecordBuilder) -> Int {
        guard level.clearedEntries?.until ?? .never <= record.time, record.hasRoomForDueWork else { return 0 }
        _ = dropSome(of: level, &record)
        return 1
    }
}

extension ClearedEntries: ShardComponent {
    static var storage: [ComponentStorage] {
        [.notes(["\u{F1}": ClearedPlayer.self, "\u{F2}": KeptClear.self, "\u{F3}": nil])]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        // They go when the player leaves the level: see `dropClearedEntries`.
        case .erasure, .selfErasure: break
        // An undo checks that no re-ranking has come between.
        case .reranking: break
        case .creation, .redefinition, .deletion, .undeletion, .partialRestore, .projectErasure, .purge, .closing,
            .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// Like the entries of a re-ranking, they count nowhere at present.
    func export(_ user: [UInt8], from level: Leaderboard, to data: inout PlayerData) {
        guard let kept = level.clearedPlayer(user), let name = level.rankedLevel else { return }
        for own in kept.entries where own.owner == .level {
            let board = BoardSelector(
                window: own.season?.window, season: own.season?.id, dimension: name.name, value: name.value)
            let metadata = own.entry.metadata.isEmpty ? nil : own.entry.metadata
            var row = PlayerData.Row(
                board,
                Entry(rank: Rank(0), user: user, score: own.entry.score, updatedAt: own.entry.at, metadata: metadata))
            row.isDraft = true
            data.rows.append(row)
        }
    }
}

extension Shard {
    var clearedEntries: ClearedEntries { ClearedEntries(shard: self) }
}
