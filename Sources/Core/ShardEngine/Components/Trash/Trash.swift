package import Leaderboards
package import ShardModel

/// Deleted leaderboards stay in their shard under other keys until they expire (`docs/internals/shards.md`).
package struct Trash {
    let shard: Shard

    private static let absenceCountMax = 1000

    package func deletedLeaderboards(of project: String, at now: Timestamp) -> [DeletedLeaderboard] {
        shard.numbers.trash.all(of: project).filter { $0.expiresAt > max(now, shard.time) }
    }

    /// The pieces to load for `delete`.
    package func missing(toDelete key: LeaderboardKey, at now: Timestamp) -> [MissingPiece] {
        let own = shard.missing(for: key)
        guard own.isEmpty, let whole = trashable(key) else { return own }
        // Its transaction would go on without it, and be half done after an undeletion.
        for promise in whole.promises {
            guard let first = promise.batch.submissions.first else { continue }
            let user = Array(promise.batch.text(first.user))
            if whole.isHeld(user) { return [.hold(leaderboard: whole.number, user: user)] }
        }
        let earlier = whole.playedSeasons.isEmpty ? clearedCopies(of: whole) : shard.numbers.trash.copies(of: key)
        return missing(of: Array(Set(earlier + displaced(by: whole))))
    }

    /// The pieces to load for `undelete` and `purgeFromTrash`.
    package func missing(inTrash key: LeaderboardKey, deletedAt: Timestamp?, at now: Timestamp) -> [MissingPiece] {
        let wanted = copies(of: key, deletedAt: deletedAt, at: now)
        return shard.missing(for: key, withParts: false) + missing(of: wanted)
            + shard.tombstones.missingTombstones(after: wanted.last)
    }

    /// Returns false if the leaderboard can't be kept.
    ///
    /// - Parameter sparing: a copy that leaves the trash in the same step
    func moveToTrash(_ key: LeaderboardKey, sparing: DeletedLeaderboard? = nil, into record: inout RecordBuilder)
        throws(Refusal) -> Bool
    {
        guard let whole = trashable(key) else { return false }
        guard whole.promises.isEmpty, missing(toDelete: key, at: record.time).isEmpty else { throw .objection(.busy) }
        let earliest = shard.numbers.trash.copies(of: key).last?.deletedAt.advanced(by: .milliseconds(1))
        let deletedAt = max(record.time, earliest ?? record.time)
        let deleted = DeletedLeaderboard(
            key, deletedAt: deletedAt, expiresAt: deletedAt.advanced(by: shard.settings.trashRetention),
            entryCount: whole.allTime.visibleCount)
        let displaced = displaced(by: whole, inPlaceOf: sparing)
        let discarded = displaced.flatMap { shard.numbers.trash.numbers(of: $0) }
        let notes = shard.results.seasonMarks(paidBy: whole, forCopiesBut: displaced)
        let moved = shard.partNumbers(of: whole) + [whole.number]
        try record.reserve(byteCount(toDelete: whole, sparing: sparing, &record))
        for (copy, carried) in moderation(of: whole, sparing: sparing, at: record.time) {
            carried.apply(to: copy, in: shard, &record)
        }
        for number in discarded { shard.discard(number, into: &record) }
        for note in notes { shard.carryOut(note, into: &record) }
        let prefix = deleted.prefix
        for number in moved { log(TrashOperation(leaderboard: number, prefix: prefix), into: &record) }
        return true
    }

    /// An upper bound for what a deletion logs.
    func byteCount(toDelete whole: Leaderboard, sparing: DeletedLeaderboard? = nil, _ record: inout RecordBuilder)
        -> Int
    {
        let discarded = displaced(by: whole, inPlaceOf: sparing).flatMap { shard.numbers.trash.numbers(of: $0) }
        let notes = trashable(whole.key) == nil ? [] : shard.results.seasonMarks(paidBy: whole, forCopiesBut: [])
        let movedCount = shard.partNumbers(of: whole).count + 1
        var count = byteCount(toMove: movedCount, discarding: discarded.count, notes, &record)
        for (_, carried) in moderation(of: whole, sparing: sparing, at: record.time) {
            count += carried.byteCount(in: &record)
        }
        return count
    }

    /// The bans and strikes that its cleared copies lack. Any of them can be undeleted in its place.
    private func moderation(of whole: Leaderboard, sparing: DeletedLeaderboard?, at now: Timestamp)
        -> [(Leaderboard, CarriedState)]
    {
        let copies = clearedCopies(of: whole).filter { $0 != sparing }.compactMap { shard.inMemory($0.trashKey) }
        return copies.map { ($0, CarriedState(from: whole, to: $0, at: now)) }
    }

    private func clearedCopies(of whole: Leaderboard) -> [DeletedLeaderboard] {
        guard let steps = whole.lineage?.steps else { return [] }
        return shard.numbers.trash.copies(of: whole.key).filter(Set(steps.compactMap(\.removed)).contains)
    }

    private func byteCount(
        toMove movedCount: Int, discarding discardedCount: Int, _ notes: [NoteOperation], _ record: inout RecordBuilder
    ) -> Int {
        let prefix = String(repeating: "0", count: DeletedLeaderboard.prefixByteCount)
        var count = shard.settings.records.tombstoneByteCountMax + 1024
        count += discardedCount * record.measure { $0.writeVarint(UInt64(shard.nextNumber)) }
        count += movedCount * record.measure(TrashOperation(leaderboard: 0, prefix: prefix))
        for note in notes { count += record.measure(note) }
        return count
    }

    /// Brings a deleted leaderboard back: by default the latest that had the key.
    package func undelete(_ key: LeaderboardKey, deletedAt: Timestamp? = nil, into record: inout RecordBuilder)
        throws(Refusal) -> LeaderboardDescription
    {
        guard let deleted = copies(of: key, deletedAt: deletedAt, at: record.time).last,
            let whole = shard.numbers[deleted.trashKey].map(shard.residentLeaderboard)
        else { throw .unknownLeaderboard }
        shard.keyspace.deleteIfExpired(key, into: &record)
        try admitReturn(of: whole, deleted, replacing: nil, &record)
        bringBack(whole, deleted, &record)
        shard.reviews.takeOverCases(under: key, &record)
        return whole.description
    }

    /// Throws unless a deleted leaderboard can return once `served` has gone.
    func admitReturn(
        of whole: Leaderboard, _ deleted: DeletedLeaderboard, replacing served: Leaderboard?,
        _ record: inout RecordBuilder
    ) throws(Refusal) {
        let all = shard.numbers.trash.numbers(of: deleted).map(shard.residentLeaderboard)
        let leaving = served.map { [$0] + shard.partNumbers(of: $0).map(shard.residentLeaderboard) } ?? []
        let needed = Set(all.map(\.key.untrashed)).subtracting(leaving.map(\.key))
        if shard.values.value(deleted.key, at: record.time) != nil || needed.contains(where: { shard.contains($0) }) {
            throw .leaderboardExists
        }
        try shard.propose(.undeletion(whole, deleted), into: &record)
        var growth = Holdings(leaderboards: served == nil ? 1 : 0)
        for leaderboard in all {
            growth.entries += leaderboard.countedSize.entries
            growth.storedBytes += leaderboard.countedSize.storedBytes - DeletedLeaderboard.prefixByteCount
        }
        for leaderboard in leaving {
            growth.entries -= leaderboard.countedSize.entries
            growth.storedBytes -= leaderboard.countedSize.storedBytes
        }
        try shard.account(of: deleted.key.project).require(growth)
        if served == nil { try shard.reviews.reserveRoom(toTakeOver: deleted.key, &record) }
        try noteUndeletion(of: deleted.key, into: &record)
    }

    /// Precondition: its return was admitted, and its keys are free.
    func bringBack(_ whole: Leaderboard, _ deleted: DeletedLeaderboard, _ record: inout RecordBuilder) {
        for number in shard.numbers.trash.numbers(of: deleted) {
            log(TrashOperation(leaderboard: number, prefix: ""), into: &record)
        }
        noteAbsence(since: deleted.deletedAt, of: whole, &record)
    }

    /// Removes a deleted leaderboard permanently: by default all that had the key.
    package func purgeFromTrash(_ key: LeaderboardKey, deletedAt: Timestamp? = nil, into record: inout RecordBuilder)
        throws(Refusal)
    {
        let purged = copies(of: key, deletedAt: deletedAt, at: record.time)
        if purged.isEmpty { throw .unknownLeaderboard }
        for number in purged.flatMap({ shard.numbers.trash.numbers(of: $0) }) { shard.discard(number, into: &record) }
    }

    package func absences(of key: LeaderboardKey, at now: Timestamp) throws(Refusal) -> [Absence] {
        try shard.resident(key, at: now).absences
    }

    /// Records that the history's events from `start` until now aren't this leaderboard's.
    func noteAbsence(since start: Timestamp, of leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        add(Absence(start: start, end: record.time), to: leaderboard, &record)
    }

    /// The same for one millisecond.
    func noteAbsence(around time: Timestamp, of leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        let absence = Absence(start: time.advanced(by: .milliseconds(-1)), end: time.advanced(by: .milliseconds(1)))
        add(absence, to: leaderboard, &record)
    }

    private func add(_ absence: Absence, to leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        var absences = leaderboard.absences + [absence]
        if absences.count > Self.absenceCountMax {
            let first = absences.removeFirst()
            absences[0].start = first.start
        }
        shard.note(Note.absences, absences, in: leaderboard, &record)
    }

    func missing(of deleted: [DeletedLeaderboard]) -> [MissingPiece] {
        deleted.flatMap { shard.numbers.trash.numbers(of: $0) }.compactMap(shard.missing(numbered:))
    }

    private func copies(of key: LeaderboardKey, deletedAt: Timestamp?, at now: Timestamp) -> [DeletedLeaderboard] {
        let current = shard.numbers.trash.copies(of: key).filter { $0.expiresAt > max(now, shard.time) }
        return current.filter { deletedAt == nil || $0.deletedAt == deletedAt }
    }

    private func trashable(_ key: LeaderboardKey) -> Leaderboard? {
        guard shard.settings.trashRetention > .zero, let whole = shard.inMemory(key) else { return nil }
        return whole.kind == .leaderboard ? whole : nil
    }

}

extension Leaderboard {
    var absences: [Absence] { hasNotes ? self[Note.absences] ?? [] : [] }

}

extension Trash: ShardComponent {
    static var storage: [ComponentStorage] {
        [.keys(.deleted), .keys(.deletedPart), .notes(["U": [Absence].self, "\u{B0}": Lineage.self])]
    }
    static let payer = Payer.allowance

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        // `moveToTrash`, `undelete` and `eraseFromTrash` lead to these events.
        case .deletion, .undeletion, .erasure, .selfErasure: break
        case .creation, .redefinition, .reranking, .partialRestore, .projectErasure, .purge, .closing, .rewrite,
            .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var trash: Trash { Trash(shard: self) }
}
