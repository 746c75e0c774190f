package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for the hidden users of a leaderboard in the order of their names: its name, run the name after which to begin
/// or an empty one, varint limit.
package struct HiddenQuestion: LeaderboardQuestion, Hashable {
    package typealias Answer = UserNames
    package static let operation: PeerOperation = "hidden-users"

    package var key: LeaderboardKey
    package var name: [UInt8]
    package var limit: Int

    package init(_ key: LeaderboardKey, after name: [UInt8]?, limit: Int) {
        self.key = key
        self.name = name ?? []
        self.limit = limit
    }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> UserNames {
        UserNames(try shard.hiddenMembers(of: key, after: name.isEmpty ? nil : name, limit: limit, now: now))
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(name)
        writer.writeVarint(UInt64(limit))
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        name = try reader.readArray()
        limit = try reader.readCount(atMost: 1 << 20)
    }
}

/// Names of users: varint how many, a run for each.
package struct UserNames: PeerMessage, Hashable {
    package var names: [[UInt8]]

    package init(_ names: [[UInt8]]) { self.names = names }

    package func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(names.count))
        for name in names { writer.writeRun(name) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        names = []
        for _ in 0..<(try reader.readCount(atMost: 1 << 20)) { names.append(try reader.readArray()) }
    }
}
