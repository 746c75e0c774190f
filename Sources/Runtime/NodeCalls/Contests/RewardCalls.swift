package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for the winners among some places of a season, or for the reward of one user.
package struct RewardQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "rewards"

    package var key: LeaderboardKey
    package var board: BoardSelector
    package var user: [UInt8]?
    package var offset: Int
    package var limit: Int

    package init(_ key: LeaderboardKey, _ board: BoardSelector, user: [UInt8]? = nil, offset: Int, limit: Int) {
        self.key = key
        self.board = board
        self.user = user
        self.offset = offset
        self.limit = limit
    }

    package var cost: Int { 1 + limit / 4 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> RewardPage {
        try shard.results.rewards(key, board, of: user, at: offset..<offset + limit, now: now)
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .value(\.board), .optionalBytes(\.user), .count(\.offset), .count(\.limit))
}

/// Claims the reward of a user.
package struct ClaimRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "claim"

    package var key: LeaderboardKey
    package var board: BoardSelector
    package var user: [UInt8]
    package var requestKey: [UInt8]?

    package init(_ key: LeaderboardKey, _ board: BoardSelector, user: [UInt8], requestKey: [UInt8]?) {
        self.key = key
        self.board = board
        self.user = user
        self.requestKey = requestKey
    }

    package var writtenPlayers: [[UInt8]] { [user] }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, board, now: now)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> RewardPage {
        try shard.paying.claim(key, board, for: user, requestKey: requestKey, into: &record)
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .value(\.board), .bytes(\.user), .optionalBytes(\.requestKey))
}
