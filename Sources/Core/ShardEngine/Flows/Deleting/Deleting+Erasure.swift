package import Leaderboards
package import ShardModel

/// How far an erasure is in the trash of one shard. Each step covers one id.
package struct TrashWalk: Hashable, Sendable {
    /// The last id that was covered.
    package var last = ""
    /// Whether to cover leaderboards that were undeleted recently. The erasure may have passed their ids before that.
    package var includesUndeleted: Bool
    package var kind: ErasureKind

    package init(includingUndeleted: Bool, kind: ErasureKind = .complete) {
        includesUndeleted = includingUndeleted
        self.kind = kind
    }
}

extension Deleting {
    /// For one project in one shard.
    private static let undeletionCountMax = 1024
    private static let undeletionMemory = Duration.seconds(24 * 60 * 60)

    /// The pieces to load for `eraseFromTrash`.
    package func missing(for walk: TrashWalk, erasing user: [UInt8], in project: String) -> [MissingPiece] {
        guard let key = next(in: walk, of: project) else { return [] }
        let live =
            undeleted(in: walk, of: project).contains(key)
            ? shard.missing(for: key) : shard.missingWhole(key).map { [$0] } ?? []
        let pieces = live + shard.trash.missing(of: shard.numbers.trash.copies(of: key))
        guard pieces.isEmpty else { return pieces }
        return wholes(of: key, in: walk).flatMap { shard.runs.missing(toErase: user, from: $0) }
    }

    /// Erases a player from the leaderboards with the next id, and returns their key. Nil if there is none.
    package func eraseFromTrash(
        _ user: [UInt8], _ walk: TrashWalk, in project: String, into record: inout RecordBuilder
    )
        throws(Refusal) -> LeaderboardKey?
    {
        guard let key = next(in: walk, of: project) else { return nil }
        // By the second walk, the served leaderboard may have lost the ban.
        if !walk.includesUndeleted { try shard.clearing.carryBan(of: user, toCopiesOf: key, into: &record) }
        for whole in wholes(of: key, in: walk) {
            try shard.runs.withdrawUndecidedPlaces(of: user, in: whole, &record)
            _ = try shard.erase(user, fromWhole: whole, walk.kind, into: &record)
        }
        return key
    }

    /// A tombstone lasts for twice `undeletionMemory`, so that one can stand for all undeletions of a key in that time.
    func noteUndeletion(of key: LeaderboardKey, into record: inout RecordBuilder) throws(Refusal) {
        let (tombstones, needed) = (
            shard.tombstones.undeletions(of: key.project), record.time.advanced(by: Self.undeletionMemory)
        )
        if tombstones.contains(where: { $0.key == key && $0.expiresAt >= needed }) { return }
        guard tombstones.count < Self.undeletionCountMax else {
            throw .limitReached(what: "leaderboards undeleted in two days", limit: Self.undeletionCountMax)
        }
        let tombstone = DeletedLeaderboard(
            key, deletedAt: record.time, expiresAt: needed.advanced(by: Self.undeletionMemory),
            entryCount: TombstoneKind.undeletion.rawValue)
        _ = shard.tombstones.create(tombstone, into: &record)
    }

    /// Precondition: they are in memory.
    private func wholes(of key: LeaderboardKey, in walk: TrashWalk) -> [Leaderboard] {
        let live: [LeaderboardKey] = undeleted(in: walk, of: key.project).contains(key) ? [key] : []
        let keys: [LeaderboardKey] = shard.numbers.trash.copies(of: key).map(\.trashKey) + live
        return keys.compactMap { shard.numbers[$0].map(shard.residentLeaderboard) }.filter(\.kind.mayOwnLevels)
    }

    private func undeleted(in walk: TrashWalk, of project: String) -> [LeaderboardKey] {
        walk.includesUndeleted ? shard.tombstones.undeletions(of: project).map(\.key) : []
    }

    private func next(in walk: TrashWalk, of project: String) -> LeaderboardKey? {
        let keys: [LeaderboardKey] = shard.numbers.trash.all(of: project).map(\.key) + undeleted(in: walk, of: project)
        return keys.filter { $0.id > walk.last }.min()
    }
}
