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

extension Shard {
    private static let undeletionCountMax = 1024
    private static let undeletionMemory = Duration.seconds(24 * 60 * 60)

    /// The pieces to load for `eraseFromTrash`.
    package func missing(for walk: TrashWalk, in project: String) -> [MissingPiece] {
        guard let key = next(in: walk, of: project) else { return [] }
        let live = undeleted(in: walk, of: project).contains(key) ? missing(for: key) : []
        return live + missing(of: numbers.trash.copies(of: key))
    }

    /// Erases a player from the leaderboards with the next id, and returns their key. Nil if there is none.
    package func eraseFromTrash(
        _ user: [UInt8], _ walk: TrashWalk, in project: String, into record: inout RecordBuilder
    )
        throws(Refusal) -> LeaderboardKey?
    {
        guard let key = next(in: walk, of: project) else { return nil }
        // Otherwise closed results would lose the player's place.
        guard usesCurrentLog else { throw .objection(.busy) }
        let live: [LeaderboardKey] = undeleted(in: walk, of: project).contains(key) ? [key] : []
        for target in numbers.trash.copies(of: key).map(\.trashKey) + live {
            guard let whole = numbers[target].map(residentLeaderboard), !whole.isPlainSet else { continue }
            _ = erase(user, fromWhole: whole, walk.kind, into: &record)
        }
        return key
    }

    func noteUndeletion(of key: LeaderboardKey) {
        undeletions.removeAll { $0.key == key }
        if undeletions.count == Self.undeletionCountMax { undeletions.removeFirst() }
        undeletions.append((key: key, until: time.advanced(by: Self.undeletionMemory)))
    }

    private func undeleted(in walk: TrashWalk, of project: String) -> [LeaderboardKey] {
        guard walk.includesUndeleted else { return [] }
        return undeletions.filter { $0.key.project == project && $0.until > time }.map(\.key)
    }

    private func next(in walk: TrashWalk, of project: String) -> LeaderboardKey? {
        let keys: [LeaderboardKey] = numbers.trash.all(of: project).map(\.key) + undeleted(in: walk, of: project)
        return keys.filter { $0.id > walk.last }.min()
    }
}
