package import Leaderboards
package import ShardModel

// Deleted leaderboards stay in their shard under other keys until they expire (`docs/internals/shards.md`).
extension Shard {
    private static let absenceCountMax = 1000
    private static let paidSeasonCountMax = 256

    package func deletedLeaderboards(of project: String, at now: Timestamp) -> [DeletedLeaderboard] {
        numbers.trash.all(of: project).filter { $0.expiresAt > max(now, time) }
    }

    /// The pieces to load for `delete`.
    package func missing(toDelete key: LeaderboardKey, at now: Timestamp) -> [MissingPiece] {
        let own = missing(for: key)
        guard own.isEmpty, let whole = trashable(key) else { return own }
        // Its transaction would go on without it, and be half done after an undeletion.
        for promise in whole.promises {
            guard let first = promise.batch.submissions.first else { continue }
            let user = Array(promise.batch.text(first.user))
            if whole.isHeld(user) { return [.hold(leaderboard: whole.number, user: user)] }
        }
        let earlier = whole.playedSeasons.isEmpty ? [] : numbers.trash.copies(of: key)
        return missing(of: Array(Set(earlier + displaced(by: whole))))
    }

    /// The pieces to load for `undelete` and `purgeFromTrash`.
    package func missing(inTrash key: LeaderboardKey, deletedAt: Timestamp?, at now: Timestamp) -> [MissingPiece] {
        let wanted = copies(of: key, deletedAt: deletedAt, at: now)
        return missing(for: key, withParts: false) + missing(of: wanted) + missingTombstones(after: wanted.last)
    }

    /// Returns false if the leaderboard can't be kept.
    func moveToTrash(_ key: LeaderboardKey, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        guard let whole = trashable(key) else { return false }
        guard whole.promises.isEmpty, missing(toDelete: key, at: record.time).isEmpty else { throw .objection(.busy) }
        let earliest = numbers.trash.copies(of: key).last?.deletedAt.advanced(by: .milliseconds(1))
        let deletedAt = max(record.time, earliest ?? record.time)
        let deleted = DeletedLeaderboard(
            key, deletedAt: deletedAt, expiresAt: deletedAt.advanced(by: settings.trashRetention),
            entryCount: whole.allTime.visibleCount)
        let displaced = displaced(by: whole)
        let discarded = displaced.flatMap { numbers.trash.numbers(of: $0) }
        let notes = seasonMarks(paidBy: whole, forCopiesBut: displaced)
        let moved = partNumbers(of: whole) + [whole.number]
        var count = settings.records.tombstoneByteCountMax + 1024
        count += discarded.count * record.measure { $0.writeVarint(UInt64(nextNumber)) }
        count += moved.count * record.measure { TrashOperation(leaderboard: 0, prefix: deleted.prefix).write(to: &$0) }
        for note in notes { count += record.measure { note.write(to: &$0) } }
        try record.reserve(count)
        discard(discarded, into: &record)
        for note in notes { carryOut(note, into: &record) }
        for number in moved {
            // A Redis client can create a plain set with the key of a part.
            if residentLeaderboard(number).isPlainSet {
                discard([number], into: &record)
            } else {
                log(TrashOperation(leaderboard: number, prefix: deleted.prefix), into: &record)
            }
        }
        return true
    }

    /// Brings a deleted leaderboard back: by default the latest that had the key.
    package func undelete(_ key: LeaderboardKey, deletedAt: Timestamp? = nil, into record: inout RecordBuilder)
        throws(Refusal) -> LeaderboardDescription
    {
        guard let deleted = copies(of: key, deletedAt: deletedAt, at: record.time).last,
            let whole = numbers[deleted.trashKey].map(residentLeaderboard)
        else { throw .unknownLeaderboard }
        deleteIfExpired(key, into: &record)
        let all = numbers.trash.numbers(of: deleted).map(residentLeaderboard)
        if value(key, at: record.time) != nil || all.contains(where: { contains($0.key.untrashed) }) {
            throw .leaderboardExists
        }
        try requireNoLaterCommitments(than: whole, deleted)
        var growth = Holdings(leaderboards: 1)
        for leaderboard in all {
            growth.entries += leaderboard.countedSize.entries
            growth.storedBytes += leaderboard.countedSize.storedBytes - DeletedLeaderboard.prefixByteCount
        }
        try account(of: key.project).require(growth)
        try noteUndeletion(of: key, into: &record)
        for leaderboard in all { log(TrashOperation(leaderboard: leaderboard.number, prefix: ""), into: &record) }
        noteAbsence(since: deleted.deletedAt, of: whole, &record)
        return whole.description
    }

    /// Removes a deleted leaderboard permanently: by default all that had the key.
    package func purgeFromTrash(_ key: LeaderboardKey, deletedAt: Timestamp? = nil, into record: inout RecordBuilder)
        throws(Refusal)
    {
        let purged = copies(of: key, deletedAt: deletedAt, at: record.time)
        if purged.isEmpty { throw .unknownLeaderboard }
        for deleted in purged { discard(numbers.trash.numbers(of: deleted), into: &record) }
    }

    package func absences(of key: LeaderboardKey, at now: Timestamp) throws(Refusal) -> [Absence] {
        try resident(key, at: now).absences
    }

    /// Records that the history's events from `start` until now aren't this leaderboard's.
    func noteAbsence(since start: Timestamp, of leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        var absences = leaderboard.absences + [Absence(start: start, end: record.time)]
        if absences.count > Self.absenceCountMax {
            let first = absences.removeFirst()
            absences[0].start = first.start
        }
        note(Note.absences, absences, in: leaderboard, &record)
    }

    /// Precondition: the leaderboards are in memory.
    func discard(_ discarded: [UInt32], into record: inout RecordBuilder) {
        for number in discarded {
            begin(.deleteLeaderboard, in: &record)
            record.writer.writeVarint(UInt64(number))
            applyDeletion(of: number)
        }
    }

    func missing(of deleted: [DeletedLeaderboard]) -> [MissingPiece] {
        deleted.flatMap { numbers.trash.numbers(of: $0) }.compactMap { number -> MissingPiece? in
            guard case .stored(let stored)? = leaderboards[number] else { return nil }
            return .leaderboard(stored)
        }
    }

    private func copies(of key: LeaderboardKey, deletedAt: Timestamp?, at now: Timestamp) -> [DeletedLeaderboard] {
        let current = numbers.trash.copies(of: key).filter { $0.expiresAt > max(now, time) }
        return current.filter { deletedAt == nil || $0.deletedAt == deletedAt }
    }

    private func trashable(_ key: LeaderboardKey) -> Leaderboard? {
        guard settings.trashRetention > .zero, let number = numbers[key],
            case .resident(let whole)? = leaderboards[number], whole.kind == .leaderboard
        else { return nil }
        return whole
    }

    /// Notes that keep earlier leaderboards with the same id from paying for these seasons again, by rewards or by a webhook.
    private func seasonMarks(paidBy whole: Leaderboard, forCopiesBut displaced: [DeletedLeaderboard]) -> [NoteOperation]
    {
        let played = whole.playedSeasons
        if played.isEmpty { return [] }
        var marks: [NoteOperation] = []
        let paid = played.filter { whole.hasNotes && whole.members.notes[$0.note.rewards.bytes] != nil }
        for deleted in numbers.trash.copies(of: whole.key) where !displaced.contains(deleted) {
            guard let other = numbers[deleted.trashKey].map(residentLeaderboard) else { continue }
            var notes: [(key: [UInt8], value: [UInt8])] = []
            for slot in seasons(among: paid, closableBy: other) { notes.append((slot.note.paidElsewhere, [])) }
            let closed = Set(other.seasons.filter(\.isClosed).map(\.name))
            for slot in seasons(among: played, closableBy: other) where !closed.contains(slot.name) {
                notes.append((slot.note.identity, Array(whole.identity(of: slot).utf8)))
            }
            for (key, value) in notes where other.members.notes[key] == nil {
                marks.append(NoteOperation(leaderboard: other.number, key: key, value: value))
            }
        }
        return marks
    }

    /// A recent season may have been ended early, so that the other leaderboard can still open it.
    private func seasons(among slots: [Leaderboard.SeasonSlot], closableBy other: Leaderboard) -> [Leaderboard
        .SeasonSlot]
    {
        let open = Set(other.seasons.filter { !$0.isClosed }.map(\.name))
        let older: [Leaderboard.SeasonSlot] = slots.dropLast(Self.paidSeasonCountMax).filter { open.contains($0.name) }
        return older + slots.suffix(Self.paidSeasonCountMax)
    }
}

extension Leaderboard {
    var absences: [Absence] { hasNotes ? self[Note.absences] ?? [] : [] }

    /// The rewards that an open season will have when it closes.
    func pendingRewards(of slot: SeasonSlot) -> [Reward] {
        hasNotes && members.notes[slot.note.paidElsewhere] != nil ? [] : rewards(of: slot.window)
    }

    fileprivate var playedSeasons: [SeasonSlot] { seasons.filter { $0.isClosed && $0.entryCount > 0 } }
}
