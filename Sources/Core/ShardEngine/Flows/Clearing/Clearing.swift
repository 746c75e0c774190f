package import Leaderboards
import RankTrees
package import ShardModel

/// A clear moves a leaderboard to the trash and defines an empty one in its place. An undo exchanges the two
/// (`docs/internals/shards.md`).
///
/// Whatever can refuse either is checked before the first change, so the key is never left without a leaderboard.
/// Precondition: the leaderboard has had no score in the record's millisecond, since times tell the copies' events apart.
package struct Clearing {
    /// Unlike a deletion, neither purges another copy early to make room.
    package static let fullTrash = Refusal.limitReached(what: "deleted copies", limit: TrashLimits.copyCountMax)
    package static let fullTrashAdvice =
        "There is no room to keep the current scores. This leaderboard has \(TrashLimits.copyCountMax) cleared or "
        + "deleted copies, or the project's deleted leaderboards are at their limit. Purge one first."

    let shard: Shard

    /// The copies that an undo can bring back, the latest first.
    package func clearedCopies(of key: LeaderboardKey, at now: Timestamp) throws(Refusal) -> [DeletedLeaderboard] {
        copies(of: try shard.defined(key, at: now), at: now).reversed()
    }

    /// Grows with each change while the leaderboard is in memory.
    package func changeCount(of key: LeaderboardKey) -> UInt64? { shard.inMemory(key)?.changeCount }

    /// The pieces to load for `perform`.
    package func missing(for command: ClearCommand, of key: LeaderboardKey, at now: Timestamp) -> [MissingPiece] {
        let own = shard.deleting.missing(toDelete: key, at: now)
        guard own.isEmpty, let undo = command.undo, let whole = shard.inMemory(key), !whole.isPlainSet,
            let wanted = copy(for: undo, of: whole, at: now)
        else { return own }
        return shard.deleting.missing(inTrash: key, deletedAt: wanted.deletedAt, at: now)
            + shard.trash.missing(of: shard.trash.displaced(by: whole, inPlaceOf: wanted))
    }

    /// - Parameter seed: a random number
    package func perform(
        _ command: ClearCommand, on key: LeaderboardKey, seed: UInt64, into record: inout RecordBuilder
    ) throws(Refusal) -> ClearOutcome {
        let whole = try shard.defined(key, at: record.time)
        guard whole.kind == .leaderboard else { throw .unknownLeaderboard }
        var lineage = whole.lineage ?? Lineage(createdAt: whole.createdAt, steps: [])
        let (request, isUndo) = (command.requestKey.map { IDHash(of: Array($0.utf8)) }, command.undo != nil)
        if let request, let step = lineage.steps.last(where: { $0.request == request && $0.isUndo == isUndo }) {
            return outcome(whole, removed: step.removed, isChange: false, at: record.time)
        }
        // Another clear would only put an empty copy in the way of the undo.
        if !isUndo, let last = lineage.steps.last, !last.isUndo, !whole.hasPlayers {
            let removed = copy(for: .init(), of: whole, at: record.time)
            if request != nil {
                try record.reserve(lineage.encoded.count + Self.spareByteCount)
                lineage.steps.append(
                    .init(
                        isUndo: false, incarnation: last.incarnation, number: last.number, removed: removed,
                        request: request))
                store(lineage, in: whole, &record)
            }
            return outcome(whole, removed: removed, isChange: false, at: record.time)
        }
        guard whole.promises.isEmpty, missing(for: command, of: key, at: record.time).isEmpty else {
            throw .objection(.busy)
        }
        try shard.requireUnusedNumber()
        let spare = lineage.encoded.count + whole.absences.encoded.count + Self.spareByteCount
        let next: Leaderboard
        if let undo = command.undo {
            next = try exchange(whole, undo, spare: spare, &record)
        } else {
            next = try replace(whole, seed: seed, spare: spare, &record)
        }
        let removed = shard.contains(whole.key) ? DeletedLeaderboard(trashKey: whole.key) : nil
        if removed != nil { shard.trash.noteAbsence(around: record.time, of: whole, &record) }
        lineage.steps.append(
            .init(
                isUndo: isUndo, incarnation: whole.incarnation, number: whole.number, removed: removed,
                request: request))
        lineage.clockOffsetMilliseconds = shard.mayWrite(revision: 4) ? next.definition.clockOffsetMilliseconds : 0
        store(lineage, in: next, &record)
        return outcome(next, removed: removed, isChange: true, at: record.time)
    }

    /// Call this before an erasure. It decides by a copy's own bans whether the player keeps their places, and leaves no name for
    /// an undo to ban. Precondition: the leaderboard and its copies are in memory.
    func carryBan(of user: [UInt8], toCopiesOf key: LeaderboardKey, into record: inout RecordBuilder) throws(Refusal) {
        guard let whole = shard.inMemory(key) else { return }
        for copy in copies(of: whole, at: record.time) {
            guard let next = shard.inMemory(copy.trashKey), next.members.find(user) != nil else { continue }
            let carried = CarriedState(of: user, from: whole, to: next)
            try record.reserve(carried.byteCount(in: &record))
            carried.apply(to: next, in: shard, &record)
        }
    }

    /// Covers the short operations that aren't measured.
    private static let spareByteCount = 4096

    private func replace(_ whole: Leaderboard, seed: UInt64, spare: Int, _ record: inout RecordBuilder)
        throws(Refusal) -> Leaderboard
    {
        try requireRoom(for: whole, inPlaceOf: nil, at: record.time)
        let (key, definition) = (whole.key, whole.definition)
        let carried = CarriedState(from: whole, to: nil, at: record.time)
        let count = spare + carried.byteCount(in: &record) + definition.encoded.count
        try record.reserve(count + shard.deleting.byteCount(toDelete: whole, &record))
        try shard.delete(key, into: &record)
        let next = shard.define(key, definition, seed: seed, into: &record)
        carried.apply(to: next, in: shard, &record)
        return next
    }

    private func exchange(_ whole: Leaderboard, _ undo: ClearCommand.Undo, spare: Int, _ record: inout RecordBuilder)
        throws(Refusal) -> Leaderboard
    {
        guard let wanted = copy(for: undo, of: whole, at: record.time), let next = shard.inMemory(wanted.trashKey)
        else { throw .objection(.noClearToUndo) }
        let isChanged =
            whole.hasPlayers || whole.definition != next.definition
            || whole.members.notes.reviewRules != next.members.notes.reviewRules
            || !whole.carriedLevels.elementsEqual(next.carriedLevels, by: ==)
        if isChanged, !undo.isForced { throw .objection(.changedSinceClear) }
        if isChanged { try requireRoom(for: whole, inPlaceOf: wanted, at: record.time) }
        let carried = CarriedState(from: whole, to: next, at: record.time)
        var count = spare + carried.byteCount(in: &record) + next.absences.encoded.count
        let movedCount = shard.numbers.trash.numbers(of: wanted).count + shard.levelNumbers(of: whole).count
        count += movedCount * record.measure(TrashOperation(leaderboard: 0, prefix: ""))
        try record.reserve(count + shard.deleting.byteCount(toDelete: whole, sparing: wanted, &record))
        try shard.deleting.admitReturn(of: next, wanted, replacing: whole, &record)
        let isKept = try isChanged ? shard.deleting.moveToTrash(whole.key, sparing: wanted, into: &record) : false
        shard.broadcast(.deletion(whole), into: &record)
        if !isKept {
            for number in shard.levelNumbers(of: whole) + [whole.number] { shard.discard(number, into: &record) }
        }
        shard.deleting.bringBack(next, wanted, &record)
        carried.apply(to: next, in: shard, &record)
        return next
    }

    private func requireRoom(for whole: Leaderboard, inPlaceOf leaving: DeletedLeaderboard?, at now: Timestamp)
        throws(Refusal)
    {
        guard shard.settings.trashRetention > .zero else { return }
        let displaced = shard.trash.displaced(by: whole, inPlaceOf: leaving)
        if displaced.contains(where: { $0.expiresAt > now }) { throw Self.fullTrash }
    }

    private func store(_ lineage: Lineage, in whole: Leaderboard, _ record: inout RecordBuilder) {
        var lineage = lineage
        var unnamed = Set(shard.numbers.trash.copies(of: whole.key))
        let older = lineage.steps.dropLast(Lineage.stepCountMax).filter { step in
            step.removed.flatMap { unnamed.remove($0) } != nil
        }
        lineage.steps = older + lineage.steps.suffix(Lineage.stepCountMax)
        shard.setNote(Note.lineageKey, lineage.encoded, in: whole, &record)
    }

    /// The latest last. Without a trash for the served copy, none can take its place.
    private func copies(of whole: Leaderboard, at now: Timestamp) -> [DeletedLeaderboard] {
        guard shard.settings.trashRetention > .zero, let steps = whole.lineage?.steps else { return [] }
        let own = Set(steps.compactMap(\.removed))
        return shard.numbers.trash.copies(of: whole.key).filter {
            own.contains($0) && $0.expiresAt > max(now, shard.time)
        }
    }

    private func copy(for undo: ClearCommand.Undo, of whole: Leaderboard, at now: Timestamp) -> DeletedLeaderboard? {
        // A repeated undo must not reverse itself.
        let last = whole.lineage?.steps.last.flatMap { $0.isUndo ? nil : $0.removed?.deletedAt }
        return copies(of: whole, at: now).first { $0.deletedAt == undo.deletedAt ?? last }
    }

    private func outcome(_ whole: Leaderboard, removed: DeletedLeaderboard?, isChange: Bool, at now: Timestamp)
        -> ClearOutcome
    {
        let paid = whole.definition.windows.filter { window in
            guard let season = whole.season(of: window, at: whole.time(at: now)) else { return false }
            return whole.members.notes[SeasonNote(window: window.name, season: season.id).paidElsewhere] != nil
        }
        return ClearOutcome(
            isChange: isChange, entryCount: whole.allTime.visibleCount, removed: removed, paidWindows: paid.map(\.name))
    }
}

extension Leaderboard {
    /// Whether it has anything about players that a clear doesn't carry over.
    fileprivate var hasPlayers: Bool {
        let seats = Array(Note.seat(of: []).bytes.prefix(1))
        if allTime.count > 0 || !seasons.isEmpty || hasStrikes || members.notes.hasReviews { return true }
        if members.notes.contains(prefix: seats) || runTally.waitingCount > 0 { return true }
        // A player can join a group without a score.
        return definition.dimensions.indices.contains { dimension in
            (0..<UInt32(members.table.slotCapacity)).contains {
                members.table.contains($0) && !members.valueName(of: $0, dimension: dimension).isEmpty
            }
        }
    }
}

extension Shard {
    package var clearing: Clearing { Clearing(shard: self) }
}
