package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks whose scores a draft will want after its present batch.
package struct DraftPlayersQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "replay-players"
    package static let countMax = 2048

    package let key: LeaderboardKey
    private let offset: Int
    private let count: Int

    package init(_ key: LeaderboardKey, offset: Int, count: Int) {
        (self.key, self.offset, self.count) = (key, offset, min(count, Self.countMax))
    }

    package var cost: Int { 1 + count / 16 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> UserNames {
        UserNames(try shard.reranking.waitingUsers(inDraftOf: key, offset: offset, count: count, now: now))
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .count(\.offset, atMost: 1 << 30), .count(\.count, atMost: countMax))
}
