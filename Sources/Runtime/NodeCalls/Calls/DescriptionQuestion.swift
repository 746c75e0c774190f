package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for a leaderboard's definition and size.
package struct DescriptionQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "describe"
    package static let answerFromDescription: (@Sendable (LeaderboardDescription) -> LeaderboardDescription)? = { $0 }

    package var key: LeaderboardKey

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> LeaderboardDescription {
        try shard.describe(key, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key))
}

extension LeaderboardService {
    package func describe(_ key: LeaderboardKey) async throws(ServiceError) -> Positioned<LeaderboardDescription> {
        try await answer(DescriptionQuestion(key: key))
    }
}
