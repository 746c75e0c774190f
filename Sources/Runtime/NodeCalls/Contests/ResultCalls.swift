package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for the result of a season, with some of its places or that of one user.
package struct ResultQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "season-result"

    private let page: RewardQuestion

    package var key: LeaderboardKey { page.key }
    package var board: BoardSelector { page.board }
    package var cost: Int { page.cost }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> SeasonResult {
        try shard.results.result(key, board, of: page.user, at: page.offset..<page.offset + page.limit, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.page))
}

extension ResultQuestion {
    package init(_ key: LeaderboardKey, _ board: BoardSelector, user: [UInt8]? = nil, offset: Int, limit: Int) {
        page = RewardQuestion(key, board, user: user, offset: offset, limit: limit)
    }
}

/// Asks for the places of erased players in a season.
package struct ErasedPlacesQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "erased-places"

    private let page: RewardQuestion

    package init(_ page: RewardQuestion) { self.page = page }

    package var key: LeaderboardKey { page.key }
    package var board: BoardSelector { page.board }
    package var cost: Int { page.cost }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> ErasedPlaces {
        try shard.results.erasedPlaces(key, board, at: page.offset..<page.offset + page.limit, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.page))
}

/// Settles a held result. Returns it without places.
package struct ConfirmationRequest: LeaderboardChange, Hashable, FieldCoded {
    package typealias Answer = IdempotentAnswer<SeasonResult>
    package static let operation: PeerOperation = "confirm-result"

    package var key: LeaderboardKey
    package var board: BoardSelector

    package init(_ key: LeaderboardKey, _ board: BoardSelector) { (self.key, self.board) = (key, board) }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, board, now: now)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Answer {
        let isNew = try shard.results.confirmResult(key, board, into: &record)
        return Answer(value: try shard.results.result(key, board, of: nil, at: 0..<0, now: record.time), isNew: isNew)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.board))
}

/// Replaces a user's claim with the better reward that their place earns now.
package struct ClaimUpgradeRequest: LeaderboardChange, Hashable, FieldCoded {
    package typealias Answer = IdempotentAnswer<ClaimUpgrade>
    package static let operation: PeerOperation = "upgrade-claim"

    private let claim: ClaimRequest

    package init(_ claim: ClaimRequest) { self.claim = claim }

    package var key: LeaderboardKey { claim.key }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] { claim.missing(in: shard, at: now) }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Answer {
        let (upgrade, isNew) = try shard.paying.upgradeClaim(
            key, claim.board, for: claim.user, requestKey: claim.requestKey, into: &record)
        return Answer(value: upgrade, isNew: isNew)
    }

    package static let layout = Layout(Self.init, .value(\.claim))
}

/// The answer to a change that may have been made before.
package struct IdempotentAnswer<Value: PeerMessage>: FieldCoded {
    package let value: Value
    package let isNew: Bool

    package static var layout: ByteLayout<Self> { Layout(Self.init, .value(\.value), .flag(\.isNew)) }
}
