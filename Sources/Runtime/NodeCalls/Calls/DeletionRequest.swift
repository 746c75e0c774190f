package import Leaderboards
package import ShardEngine
package import ShardModel

/// Deletes a leaderboard.
package struct DeletionRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "delete"
    package static let isDeletion = true

    package var key: LeaderboardKey

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.deleting.missing(toDelete: key, at: now)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        try shard.delete(key, into: &record)
        return PeerNothing()
    }

    package static let layout = Layout(Self.init, .value(\.key))
}

/// Deletes a leaderboard if its definition still has a certain version.
package struct VersionDeletionRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "delete-version"
    package static let isDeletion = true

    package var key: LeaderboardKey
    package var version: UInt32

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.deleting.missing(toDelete: key, at: now)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        try shard.delete(key, ifVersion: version, into: &record)
        return PeerNothing()
    }

    package static let layout = Layout(Self.init, .value(\.key), .varint(\.version))
}

extension LeaderboardService {
    /// - Parameter version: if it is given, the leaderboard is deleted only if its definition still has that one
    package func delete(
        _ key: LeaderboardKey, ifVersion version: UInt32? = nil
    ) async throws(ServiceError) -> LogPosition {
        guard let version else { return try await apply(DeletionRequest(key: key)).position }
        return try await apply(VersionDeletionRequest(key: key, version: version)).position
    }
}
