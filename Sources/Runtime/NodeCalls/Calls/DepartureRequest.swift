package import Leaderboards
package import ShardEngine
package import ShardModel

/// Begins to move a leaderboard to another region.
package struct DepartureRequest: LeaderboardChange, Hashable, FieldCoded {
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

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> HomeMove {
        try shard.beginMove(of: key, from: from, to: to, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .text(\.from), .text(\.to))
}
