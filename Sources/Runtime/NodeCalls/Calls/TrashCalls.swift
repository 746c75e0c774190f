package import Leaderboards
package import ShardEngine
package import ShardModel

/// Lists a project's deleted leaderboards in one shard. `key` is any key in that shard.
package struct TrashQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "trash-list"

    package var key: LeaderboardKey
    package var cursor: String
    package var limit: Int

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [DeletedLeaderboard] {
        shard.trash.deletedLeaderboards(of: key.project, at: now).page(after: cursor, limit: limit)
    }

    package static let layout = Layout(Self.init, .value(\.key), .text(\.cursor), .count(\.limit))
}

/// A change of a deleted leaderboard: its name, optionally the time of its deletion.
package protocol TrashChange: LeaderboardChange, Hashable, FieldCoded {
    var deletedAt: Timestamp? { get }

}

extension TrashChange {
    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.deleting.missing(inTrash: key, deletedAt: deletedAt, at: now)
    }
}

/// Brings a deleted leaderboard back.
package struct UndeletionRequest: TrashChange {
    package static let operation: PeerOperation = "undelete"

    package var key: LeaderboardKey
    package var deletedAt: Timestamp?

    package init(_ key: LeaderboardKey, deletedAt: Timestamp?) { (self.key, self.deletedAt) = (key, deletedAt) }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> LeaderboardDescription {
        try shard.deleting.undelete(key, deletedAt: deletedAt, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .optionalTime(\.deletedAt))
}

/// Removes a deleted leaderboard permanently.
package struct TrashPurgeRequest: TrashChange {
    package static let operation: PeerOperation = "trash-purge"
    package static let isDeletion = true

    package var key: LeaderboardKey
    package var deletedAt: Timestamp?

    package init(_ key: LeaderboardKey, deletedAt: Timestamp?) { (self.key, self.deletedAt) = (key, deletedAt) }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        try shard.trash.purgeFromTrash(key, deletedAt: deletedAt, into: &record)
        return PeerNothing()
    }

    package static let layout = Layout(Self.init, .value(\.key), .optionalTime(\.deletedAt))
}

/// One step of an erasure in a shard's trash. `key` is any key in that shard. Returns the key that it covered, or none
/// at the end.
package struct TrashErasureRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "trash-erase"

    package var key: LeaderboardKey
    package var user: [UInt8]
    package var walk: TrashWalk

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.deleting.missing(for: walk, erasing: user, in: key.project)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> [LeaderboardKey] {
        try shard.deleting.eraseFromTrash(user, walk, in: key.project, into: &record).map { [$0] } ?? []
    }

    package static let layout = Layout(
        { Self(key: $0, user: $1, walk: TrashWalk(includingUndeleted: $2)) }, .value(\.key), .bytes(\.user),
        .flag(\.walk.includesUndeleted)
    ).then(.text(\.walk.last), .value(\.walk.kind))
}

/// Asks when a leaderboard was in the trash.
package struct AbsencesQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "absences"

    package var key: LeaderboardKey

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [Absence] {
        try shard.trash.absences(of: key, at: now)
    }

    package static let layout = Layout(Self.init, .value(\.key))
}
