package import Leaderboards
package import ShardModel

/// Deleted leaderboards stay in their shard under other keys until they expire (`docs/internals/shards.md`).
package struct Trash {
    let shard: Shard

    private static let absenceCountMax = 1000

    package func deletedLeaderboards(of project: String, at now: Timestamp) -> [DeletedLeaderboard] {
        shard.numbers.trash.all(of: project).filter { $0.expiresAt > max(now, shard.time) }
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

    func copies(of key: LeaderboardKey, deletedAt: Timestamp?, at now: Timestamp) -> [DeletedLeaderboard] {
        let current = shard.numbers.trash.copies(of: key).filter { $0.expiresAt > max(now, shard.time) }
        return current.filter { deletedAt == nil || $0.deletedAt == deletedAt }
    }
}

extension Leaderboard {
    var absences: [Absence] { hasNotes ? self[Note.absences] ?? [] : [] }
}

extension Trash: ShardComponent {
    static var storage: [ComponentStorage] {
        [.keys(.deleted), .keys(.deletedLevel), .notes(["U": [Absence].self, "\u{B0}": Lineage.self])]
    }
    static let payer = Payer.allowance

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        // `Deleting` leads to these events.
        case .deletion, .undeletion, .erasure, .selfErasure: break
        case .creation, .redefinition, .reranking, .partialRestore, .projectErasure, .purge, .closing, .rewrite,
            .retirement,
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
