package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for struck scores: the one with an id, or a page of one player's or of all.
package struct StrikesQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "strikes"

    package var key: LeaderboardKey
    package var id: String?
    package var user: [UInt8]?
    package var after: String?
    package var limit = PlayerScore.strikeCountMax

    package init(_ key: LeaderboardKey, id: String? = nil, user: [UInt8]? = nil) {
        (self.key, self.id, self.user) = (key, id, user)
    }

    package var cost: Int { id == nil && user == nil ? 1 + limit / 4 : 1 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [PlayerScore] {
        try shard.strikes.strikes(on: key, id: id, user: user, after: after, limit: limit, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key), .optionalText(\.id), .optionalBytes(\.user)).then(
        .optionalText(\.after), .count(\.limit))
}

/// The first step of a strike: the shard collects a player's scores from the returned mark on.
///
/// The response is empty the first time, because a record gets its number only when it is sealed.
package struct ScoreWatchRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "watch-scores"

    package var key: LeaderboardKey
    package var user: [UInt8]
    package var token: UInt64

    package init(_ key: LeaderboardKey, user: [UInt8], token: UInt64) {
        (self.key, self.user, self.token) = (key, user, token)
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, withLevels: false)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> [LogMark] {
        try shard.strikes.watchScores(of: user, on: key, token: token, into: &record).map { [$0] } ?? []
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .fixed(\.token))
}

/// Strikes or restores a score.
package struct StrikeRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "strike"

    package var key: LeaderboardKey
    package var command: StrikeCommand

    package init(_ key: LeaderboardKey, _ command: StrikeCommand) { (self.key, self.command) = (key, command) }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.striking.missing(for: command, on: key)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> StrikeResult {
        try shard.striking.strike(command, on: key, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.command))
}
