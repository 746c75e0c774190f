package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks which of some users are hidden: the leaderboard's name, the options as for a page, and the users' names.
package struct HiddenAmongQuestion: LeaderboardQuestion {
    package typealias Answer = UserNames
    package static let operation: PeerOperation = "hidden-among"
    package static let isForFollowers = true

    package let key: LeaderboardKey
    package let options: ReadOptions
    let users: UserNames

    package var cost: Int { 1 + users.names.count / 16 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> UserNames {
        UserNames(try shard.hidden(among: users.names, in: key, now: now))
    }
}

extension HiddenAmongQuestion {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        options.write(to: &writer)
        users.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        options = try ReadOptions(from: &reader)
        users = try UserNames(from: &reader)
    }
}

extension LeaderboardService {
    package func hidden(
        among users: [[UInt8]], in key: LeaderboardKey, _ options: ReadOptions = ReadOptions()
    ) async throws(ServiceError) -> [[UInt8]] {
        try await answer(HiddenAmongQuestion(key: key, options: options, users: UserNames(users))).value.names
    }
}
