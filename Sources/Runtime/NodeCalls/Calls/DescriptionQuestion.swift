package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for a leaderboard's definition and size: its name.
package struct DescriptionQuestion: LeaderboardQuestion, Hashable {
    package typealias Answer = LeaderboardDescription
    package static let operation: PeerOperation = "describe"
    package static let answerFromDescription: (@Sendable (LeaderboardDescription) -> LeaderboardDescription)? = { $0 }

    package var key: LeaderboardKey

    package init(_ key: LeaderboardKey) { self.key = key }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> LeaderboardDescription {
        try shard.describe(key, now: now)
    }

    package func write(to writer: inout ByteWriter) { key.write(to: &writer) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { key = try LeaderboardKey(from: &reader) }
}

extension LeaderboardService {
    package func describe(_ key: LeaderboardKey) async throws(ServiceError) -> Positioned<LeaderboardDescription> {
        try await answer(DescriptionQuestion(key))
    }
}
