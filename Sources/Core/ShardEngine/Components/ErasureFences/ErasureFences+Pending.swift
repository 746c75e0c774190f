import Leaderboards
package import ShardModel

// A project's pending erasures are the notes of a tombstone, in the shard of its `ErasureList`. The tombstone exists
// only while there are any, so the index of keys shows where work is left.
extension ErasureFences {
    /// For one project. Players' own erasures leave half of them to moderators.
    static let pendingCountMax = 1000
    private static let pendingPrefix: [UInt8] = [0xA0]

    package var projectsWithPendingErasures: [String] {
        shard.numbers.trash.projects(withTombstone: Self.pendingTombstone)
    }

    package static func holdsPendingErasures(_ stored: StoredLeaderboard) -> Bool {
        DeletedLeaderboard(trashKey: stored.key)?.entryCount == TombstoneKind.pendingErasures.rawValue
    }

    /// The pieces to load for `perform`.
    package func missingPendingErasures(of project: String) -> [MissingPiece] {
        shard.missingWhole(Self.pendingTombstone(of: project).trashKey).map { [$0] } ?? []
    }

    /// Returns the erasure as it is stored now, unless the step has ended it or doesn't apply.
    ///
    /// A request is refused while a node that has taken over is at work. Otherwise the request could return, and that
    /// node then erase what the game has written since.
    package func perform(
        _ step: PendingErasure.Step, _ erasure: PendingErasure, in project: String, into record: inout RecordBuilder
    ) throws(Refusal) -> PendingErasure? {
        let (now, name) = (record.time, Self.pendingTombstone(of: project))
        let tombstone = shard.numbers[name.trashKey].map(shard.residentLeaderboard)
        let stored: PendingErasure? = tombstone?.members.notes.decoded(Self.pendingNote(of: erasure.user))
        let isOwn = stored?.attempt == erasure.attempt
        if let stored, stored.isTakenOver, stored.leaseEnd > now, !isOwn { throw .objection(.busy) }
        func all() -> [[UInt8]] { tombstone?.members.notes.values(withPrefix: Self.pendingPrefix) ?? [] }

        var next: PendingErasure?
        switch step {
        case .begin:
            let countMax = Self.pendingCountMax / (erasure.kind == .complete ? 1 : 2)
            guard stored != nil || all().count < countMax else { throw .objection(.busy) }
            next = erasure
            if stored?.kind == .complete { next?.kind = .complete }
        case .resume:
            next = stored
            next?.isTakenOver = false
        case .takeOver:
            let pending: [PendingErasure] = all().map { Note.value(validated: $0) }
            next = pending.filter { $0.leaseEnd <= now }.min { $0.leaseEnd < $1.leaseEnd }
            next?.attempt = erasure.attempt
            next?.last = nil
            next?.isTakenOver = true
        case .renew: if isOwn { next = stored }
        case .save: if isOwn { next = erasure }
        case .finish:
            guard isOwn, let tombstone else { break }
            shard.setNote(Self.pendingNote(of: erasure.user), nil, in: tombstone, &record)
            if all().isEmpty { shard.discard(tombstone.number, into: &record) }
        }
        guard var next else { return nil }
        next.leaseEnd = now.advanced(by: PendingErasure.lease)
        let holder = tombstone ?? shard.tombstones.create(name, into: &record)
        shard.setNote(Self.pendingNote(of: next.user), next.encoded, in: holder, &record)
        return next
    }

    /// By hash, so that the record that finishes an erasure doesn't name the player.
    private static func pendingNote(of user: [UInt8]) -> [UInt8] { pendingPrefix + IDHash(of: user).encoded }

    private static func pendingTombstone(of project: String) -> DeletedLeaderboard {
        let list = ErasureList.tombstone(of: project)
        return DeletedLeaderboard(
            list.key, deletedAt: list.deletedAt, expiresAt: list.expiresAt,
            entryCount: TombstoneKind.pendingErasures.rawValue)
    }
}
