package import Leaderboards
package import ShardEngine
package import ShardModel

/// Creates a leaderboard:
///
///   the leaderboard's name
///   varint  0
///   the definition, as in records
package struct CreationRequest: LeaderboardChange {
    package static let operation: PeerOperation = "create"

    package var key: LeaderboardKey
    package var definition: LeaderboardDefinition

    package init(_ key: LeaderboardKey, _ definition: LeaderboardDefinition) {
        self.key = key
        self.definition = definition
    }

    /// A wrong definition may have no encoding.
    package func check() throws(Refusal) { try definition.expectNoProblems() }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missingForCreating(key, at: now)
    }

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> LeaderboardDescription {
        try shard.create(key, definition, seed: random(), into: &record)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeVarint(0)
        definition.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        _ = try reader.readCount(atMost: Int(UInt32.max))
        definition = try LeaderboardDefinition(from: &reader)
    }
}

extension LeaderboardDefinition {
    func expectNoProblems() throws(Refusal) {
        let problems = problems()
        if !problems.isEmpty { throw .invalidDefinition(problems) }
    }
}

extension LeaderboardService {
    package func create(
        _ key: LeaderboardKey, _ definition: LeaderboardDefinition
    ) async throws(ServiceError) -> Positioned<LeaderboardDescription> {
        try await apply(CreationRequest(key, definition))
    }
}
