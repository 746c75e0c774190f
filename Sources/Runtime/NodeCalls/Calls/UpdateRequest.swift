package import Leaderboards
package import ShardEngine
package import ShardModel

/// Replaces a leaderboard's definition, if that still has a certain version:
///
///   the leaderboard's name
///   varint  the version that is to be replaced
///   the definition, as in records
package struct UpdateRequest: LeaderboardChange {
    package typealias Answer = LeaderboardDescription
    package static let operation: PeerOperation = "update"

    package var key: LeaderboardKey
    package var replacedVersion: UInt32
    package var definition: LeaderboardDefinition

    package init(_ key: LeaderboardKey, _ definition: LeaderboardDefinition, replacing version: UInt32) {
        self.key = key
        self.definition = definition
        replacedVersion = version
    }

    /// A wrong definition may have no encoding.
    package func check() throws(Refusal) { try definition.expectNoProblems() }

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> LeaderboardDescription {
        try shard.update(key, definition, replacing: replacedVersion, into: &record)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeVarint(UInt64(replacedVersion))
        definition.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        replacedVersion = UInt32(try reader.readCount(atMost: Int(UInt32.max)))
        definition = try LeaderboardDefinition(from: &reader)
    }
}

extension LeaderboardService {
    package func update(
        _ key: LeaderboardKey, _ definition: LeaderboardDefinition, replacing version: UInt32
    ) async throws(ServiceError) -> Positioned<LeaderboardDescription> {
        try await apply(UpdateRequest(key, definition, replacing: version))
    }
}
