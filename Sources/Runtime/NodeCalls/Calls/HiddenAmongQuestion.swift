package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks which of some users are hidden.
package struct HiddenAmongQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "hidden-among"
    package static let isForFollowers = true

    package let key: LeaderboardKey
    package let options: ReadOptions
    let users: UserNames

    package var cost: Int { 1 + users.names.count / 16 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> UserNames {
        UserNames(try shard.hidden(among: users.names, in: key, now: now))
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.options), .value(\.users))
}

extension LeaderboardService {
    package func hidden(
        among users: [[UInt8]], in key: LeaderboardKey, _ options: ReadOptions = ReadOptions()
    ) async throws(ServiceError) -> [[UInt8]] {
        try await answer(HiddenAmongQuestion(key: key, options: options, users: UserNames(users))).value.names
    }
}
