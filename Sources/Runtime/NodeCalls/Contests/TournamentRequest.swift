package import Leaderboards
package import ShardEngine
package import ShardModel

/// Answers where a user stands in a tournament, after the changes that are set.
///
/// It isn't a question even without any, because only the shard knows which sealed season it needs.
package struct TournamentRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "tournament"

    package var key: LeaderboardKey
    /// Empty for nobody in particular.
    package var user: [UInt8]
    package var joins = false
    package var match: [UInt8]?
    package var extraAttempts: Int?

    package init(_ key: LeaderboardKey, user: [UInt8]) {
        self.key = key
        self.user = user
    }

    package var writtenPlayers: [[UInt8]] { joins || extraAttempts != nil ? [user] : [] }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.tournaments.missing(for: key, player: user)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> TournamentStanding {
        if joins { try shard.tournaments.join(key, user: user, match: match, into: &record) }
        if let extraAttempts { try shard.tournaments.setExtraAttempts(extraAttempts, of: user, in: key, into: &record) }
        return try shard.tournaments.standing(of: user, in: key, now: record.time)
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user)).then(
        .flag(\.joins), .optionalBytes(\.match), .optionalCount(\.extraAttempts))
}
