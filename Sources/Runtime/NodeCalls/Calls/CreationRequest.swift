package import Leaderboards
package import ShardEngine
package import ShardModel

/// Creates a leaderboard:
///
///   the leaderboard's name
///   varint  0
///   the definition, as in records
package struct CreationRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "create"

    package var key: LeaderboardKey
    package var definition: LeaderboardDefinition
    private var seed: UInt64 = 0
    private var replacedVersion: UInt32 { 0 }

    package init(_ key: LeaderboardKey, _ definition: LeaderboardDefinition) {
        self.key = key
        self.definition = definition
    }

    /// A wrong definition may have no encoding.
    package func check() throws(Refusal) { try definition.expectNoProblems() }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missingForCreating(key, at: now)
    }

    package mutating func drawSeed(from random: () -> UInt64) { seed = random() }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> LeaderboardDescription {
        try shard.create(key, definition, seed: seed, into: &record)
    }

    package static let layout = Layout(
        { key, _, definition in Self(key, definition) }, .value(\.key), .varint(\.replacedVersion), .value(\.definition)
    )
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
        guard clusterSupports(revision: definition.logRevision) else { throw .refused(.objection(.olderNodes)) }
        return try await apply(CreationRequest(key, definition))
    }
}
