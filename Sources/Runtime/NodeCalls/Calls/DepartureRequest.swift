package import Leaderboards
package import ShardEngine
package import ShardModel

/// Begins to move a leaderboard to another region: its name, run its home, run the new one.
package struct DepartureRequest: LeaderboardChange, Hashable {
    package typealias Answer = HomeMove
    package static let operation: PeerOperation = "depart"

    package var key: LeaderboardKey
    package var from: String
    package var to: String

    package init(_ key: LeaderboardKey, from: String, to: String) {
        self.key = key
        self.from = from
        self.to = to
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] { [] }

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> HomeMove
    {
        try shard.beginMove(of: key, from: from, to: to, into: &record)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(from)
        writer.writeRun(to)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(try LeaderboardKey(from: &reader), from: try reader.readString(), to: try reader.readString())
    }
}
