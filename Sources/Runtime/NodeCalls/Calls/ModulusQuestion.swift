package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks the shard of a name for its modulus, as in `ShardPlace`: the name.
package struct ModulusQuestion: LeaderboardQuestion, Hashable {
    package typealias Answer = PeerNumber
    package static let operation: PeerOperation = "modulus"

    package var key: LeaderboardKey

    package init(_ key: LeaderboardKey) { self.key = key }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> PeerNumber {
        PeerNumber(UInt64(shard.moves.division?.modulus ?? 0))
    }

    package func write(to writer: inout ByteWriter) { key.write(to: &writer) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { key = try LeaderboardKey(from: &reader) }
}
