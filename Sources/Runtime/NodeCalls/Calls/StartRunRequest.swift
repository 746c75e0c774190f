package import Leaderboards
package import ShardEngine
package import ShardModel

/// Issues a ticket. It isn't a question, because only the owner has the current keys and clock.
package struct StartRunRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "start-run"

    package var key: LeaderboardKey
    package var user: [UInt8]
    /// As in `Submission`.
    package var attributes: [UInt8]
    private var random: [UInt64] = []

    package init(_ key: LeaderboardKey, user: [UInt8], attributes: [UInt8]) {
        (self.key, self.user, self.attributes) = (key, user, attributes)
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, withLevels: false)
    }

    package mutating func drawSeed(from random: () -> UInt64) {
        self.random = (0..<RunTickets.randomCount).map { _ in random() }
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> IssuedTicket {
        try shard.tickets.issue(to: user, attributes: attributes, in: key, random: random, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .bytes(\.attributes))
}
