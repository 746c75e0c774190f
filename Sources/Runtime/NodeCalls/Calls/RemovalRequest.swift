package import Leaderboards
package import ShardEngine
package import ShardModel

/// Removes a user's entry from a leaderboard: the leaderboard's name, run user.
package struct RemovalRequest: LeaderboardChange, Hashable {
    package typealias Answer = PeerNothing
    package static let operation: PeerOperation = "remove-entry"

    package var key: LeaderboardKey
    package var user: [UInt8]

    package init(_ key: LeaderboardKey, user: [UInt8]) {
        self.key = key
        self.user = user
    }

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> PeerNothing {
        try shard.removeEntry(key, user: user, into: &record)
        return PeerNothing()
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(user)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        user = try reader.readArray()
    }
}

extension LeaderboardService {
    package func removeEntry(_ key: LeaderboardKey, user: [UInt8]) async throws(ServiceError) -> LogPosition {
        try await apply(RemovalRequest(key, user: user)).position
    }
}
