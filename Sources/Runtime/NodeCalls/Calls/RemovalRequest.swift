package import Leaderboards
package import ShardEngine
package import ShardModel

/// Removes a user's entry from a leaderboard.
package struct RemovalRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "remove-entry"

    package var key: LeaderboardKey
    package var user: [UInt8]

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        try shard.removeEntry(key, user: user, into: &record)
        return PeerNothing()
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user))
}

extension LeaderboardService {
    package func removeEntry(_ key: LeaderboardKey, user: [UInt8]) async throws(ServiceError) -> LogPosition {
        try await apply(RemovalRequest(key: key, user: user)).position
    }
}
