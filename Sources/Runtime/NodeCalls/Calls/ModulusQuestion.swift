package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks the shard of a name for its modulus, as in `ShardPlace`.
package struct ModulusQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "modulus"

    package var key: LeaderboardKey

    package init(key: LeaderboardKey) { self.key = key }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> PeerNumber {
        PeerNumber(UInt64(shard.moves.division?.modulus ?? 0))
    }

    package static let layout = Layout(Self.init, .value(\.key))
}
