package import Leaderboards
package import ShardEngine
package import ShardModel

/// Replaces a leaderboard's definition, if that still has a certain version.
package struct UpdateRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "update"

    package var key: LeaderboardKey
    package var replacedVersion: UInt32
    package var definition: LeaderboardDefinition

    /// A wrong definition may have no encoding.
    package func check() throws(Refusal) { try definition.expectNoProblems() }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> LeaderboardDescription {
        try shard.update(key, definition, replacing: replacedVersion, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .varint(\.replacedVersion), .value(\.definition))
}

extension LeaderboardService {
    package func update(
        _ key: LeaderboardKey, _ definition: LeaderboardDefinition, replacing version: UInt32
    ) async throws(ServiceError) -> Positioned<LeaderboardDescription> {
        guard clusterSupports(revision: definition.logRevision) else { throw .refused(.objection(.olderNodes)) }
        return try await apply(UpdateRequest(key: key, replacedVersion: version, definition: definition))
    }
}
