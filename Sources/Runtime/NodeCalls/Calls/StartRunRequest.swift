package import Leaderboards
package import ShardEngine
package import ShardModel

/// Issues a ticket. It isn't a question, because only the owner has the current keys and clock.
package struct StartRunRequest: LeaderboardChange, Hashable {
    package static let operation: PeerOperation = "start-run"

    package var key: LeaderboardKey
    package var user: [UInt8]
    /// As in `Submission`.
    package var attributes: [UInt8]
    /// Needs log revision 4.
    package var build: String?
    private var random: [UInt64] = []

    package init(_ key: LeaderboardKey, user: [UInt8], attributes: [UInt8]) {
        (self.key, self.user, self.attributes) = (key, user, attributes)
    }

    package var writtenPlayers: [[UInt8]] { [user] }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.tournaments.missing(for: key, player: user)
    }

    package mutating func drawSeed(from random: () -> UInt64) {
        self.random = (0..<RunTickets.randomCount).map { _ in random() }
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> IssuedTicket {
        try shard.verifying.start(
            runOf: user, attributes: attributes, build: build, in: key, random: random, into: &record)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(user)
        writer.writeRun(attributes)
        if let build { writer.writeRun(build) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(try reader.readValue(), user: try reader.readArray(), attributes: try reader.readArray())
        if !reader.isAtEnd { build = try reader.readString() }
    }
}
