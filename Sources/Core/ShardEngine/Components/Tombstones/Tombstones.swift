import Leaderboards
import ShardModel

/// A *tombstone* is an empty leaderboard that remembers something for partial restores or erasures
/// (`docs/internals/backups.md`).
///
/// It has a key in the trash, so it counts towards no quota, moves with its id and expires. Its kind takes the place of
/// the number of entries there. Stored, so never reuse a number.
enum TombstoneKind: Int {
    /// The `Commitments` of a deleted leaderboard. It has no note if they don't fit into a record.
    case deletion = -1
    /// The project has too many tombstones in this shard, so those of the next day are missing.
    case overflow = -2
    case erasures = -3
    /// The leaderboard was undeleted recently, so an erasure in progress may have missed it.
    case undeletion = -4
    case pendingErasures = -5
}

extension RecordRoom {
    /// Maximum size of a tombstone's commitments.
    var tombstoneByteCountMax: Int { commandByteCountMax / 2 }
}

/// What deleted leaderboards have banned, struck and paid, which a copy from a backup or the trash must honour.
package struct Tombstones {
    let shard: Shard

    /// How long erasures and tombstones are kept, and so the maximum age of a backup for a partial restore.
    package static let dayCount = 400
    static let retention = Duration.seconds(dayCount * 86_400)
    /// For one project in one shard.
    static let tombstoneCountMax = 10_000
    private static let overflowPeriod = Duration.seconds(86_400)
    private static let commitmentsNote = [UInt8(ascii: "0")]
    /// An empty note in a deleted leaderboard: a partial restore has taken its place.
    private static let replacedNote = [UInt8(ascii: "3")]

    func create(_ tombstone: DeletedLeaderboard, into record: inout RecordBuilder) -> Leaderboard {
        // FLUSHALL and blocked clients would see a plain set.
        let column = Column(name: "memo", type: .integer, order: .ascending, operator: .latest)
        return shard.define(tombstone.trashKey, LeaderboardDefinition(columns: [column]), seed: 0, into: &record)
    }

    private func keepTombstone(of whole: Leaderboard, into record: inout RecordBuilder) {
        var commitments = Commitments(of: whole)
        if commitments.isEmpty { return }
        let key = whole.key.untrashed
        let count = shard.numbers.trash.tombstones(of: key.project).count - undeletions(of: key.project).count
        let isFull = count >= Self.tombstoneCountMax
        if isFull, lacksTombstones(of: key.project, after: record.time) { return }
        var deletedAt = commitments.deletedAt ?? record.time
        if let last = tombstones(of: key, from: deletedAt).last {
            deletedAt = last.deletedAt.advanced(by: .milliseconds(1))
        }
        let kind: TombstoneKind = isFull ? .overflow : .deletion
        let expiresAt = deletedAt.advanced(by: Self.retention + Self.overflowPeriod)
        let tombstone = create(
            DeletedLeaderboard(key, deletedAt: deletedAt, expiresAt: expiresAt, entryCount: kind.rawValue),
            into: &record)
        commitments.deletedAt = deletedAt
        commitments.bannedNames = nil
        let bytes = commitments.encoded
        if isFull || bytes.count > shard.settings.records.tombstoneByteCountMax { return }
        shard.setNote(Self.commitmentsNote, bytes, in: tombstone, &record)
    }

    /// The pieces to load for `commitments`.
    func missingForCommitments(of key: LeaderboardKey, from start: Timestamp) -> [MissingPiece] {
        let keys: [LeaderboardKey] = copyKeys(of: key, from: start) + tombstones(of: key, from: start).map(\.trashKey)
        return keys.compactMap { shard.missingWhole($0) }
    }

    /// The commitments of all leaderboards that have had a key since `start`, the latest first. Nil if some are unknown.
    func commitments(of key: LeaderboardKey, from start: Timestamp) -> [Commitments]? {
        if lacksTombstones(of: key.project, after: start) { return nil }
        var found: [Commitments] = []
        for number in copyKeys(of: key, from: start).compactMap({ shard.numbers[$0] }) {
            let whole = shard.residentLeaderboard(number)
            if !whole.isPlainSet { found.append(Commitments(of: whole)) }
        }
        let complete = found.map(\.deletedAt)
        for tombstone in tombstones(of: key, from: start) where !complete.contains(tombstone.deletedAt) {
            guard let stored = commitments(in: tombstone) else { return nil }
            found.append(stored)
        }
        return found.sorted { ($0.deletedAt ?? .never) > ($1.deletedAt ?? .never) }
    }

    func markReplacedCopies(of key: LeaderboardKey, into record: inout RecordBuilder) {
        for deleted in shard.numbers.trash.copies(of: key) {
            if let copy = shard.inMemory(deleted.trashKey) { shard.setNote(Self.replacedNote, [], in: copy, &record) }
        }
    }

    /// The pieces to load for `requireNoLaterCommitments`.
    func missingTombstones(after deleted: DeletedLeaderboard?) -> [MissingPiece] {
        guard let deleted else { return [] }
        return laterTombstones(than: deleted).compactMap { shard.missingWhole($0.trashKey) }
    }

    /// A partial restore leaves two copies of one leaderboard. The one in the trash can return only as long as the other
    /// has banned, struck and paid nothing of its own.
    func requireNoLaterCommitments(than whole: Leaderboard, _ deleted: DeletedLeaderboard) throws(Refusal) {
        var later: [Commitments?] = laterTombstones(than: deleted).map { commitments(in: $0) }
            .filter { $0 == nil || $0?.incarnation == whole.incarnation }
        if whole.members.notes[Self.replacedNote] != nil,
            lacksTombstones(of: deleted.key.project, after: deleted.deletedAt)
        {
            later.append(nil)
        }
        if later.isEmpty { return }
        let own = Commitments(ofReturning: whole)
        if later.allSatisfy({ $0.map(own.covers) ?? false }) { return }
        throw .objection(.copyOutdated)
    }

    /// The served copy and the latest one in the trash. Tombstones stand in for earlier ones, which needn't be loaded.
    private func copyKeys(of key: LeaderboardKey, from start: Timestamp) -> [LeaderboardKey] {
        guard let last = shard.numbers.trash.copies(of: key).last, last.deletedAt >= start else { return [key] }
        return [key, last.trashKey]
    }

    private func laterTombstones(than deleted: DeletedLeaderboard) -> [DeletedLeaderboard] {
        tombstones(of: deleted.key, from: deleted.deletedAt.advanced(by: .milliseconds(1)))
    }

    /// The latest last.
    private func tombstones(of key: LeaderboardKey, from start: Timestamp) -> [DeletedLeaderboard] {
        let kind = TombstoneKind.deletion.rawValue
        let own = shard.numbers.trash.tombstones(of: key.project).filter { $0.entryCount == kind && $0.key == key }
        return own.filter { $0.deletedAt >= start }.sorted { $0.deletedAt < $1.deletedAt }
    }

    private func lacksTombstones(of project: String, after start: Timestamp) -> Bool {
        shard.numbers.trash.tombstones(of: project).contains {
            $0.entryCount == TombstoneKind.overflow.rawValue && $0.deletedAt.advanced(by: Self.overflowPeriod) > start
        }
    }

    private func commitments(in tombstone: DeletedLeaderboard) -> Commitments? {
        shard.numbers[tombstone.trashKey].map(shard.residentLeaderboard)?.members.notes.decoded(Self.commitmentsNote)
    }

    func undeletions(of project: String) -> Set<DeletedLeaderboard> {
        shard.numbers.trash.tombstones(of: project).filter { $0.entryCount == TombstoneKind.undeletion.rawValue }
    }
}

extension Tombstones: ShardComponent {
    static var storage: [ComponentStorage] { [.keys(.tombstone), .notes(["0": Commitments.self, "3": nil])] }
    static let payer = Payer.allowance

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) throws(Refusal) {
        switch event {
        case .deletion(let whole): keepTombstone(of: whole, into: &record)
        case .undeletion(let whole, let deleted): try requireNoLaterCommitments(than: whole, deleted)
        case .creation, .redefinition, .reranking, .partialRestore, .erasure, .selfErasure, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// Tombstones have only hashes of IDs, so there is nothing to export or erase.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var tombstones: Tombstones { Tombstones(shard: self) }
}
