package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for the adjustments of all time or of one season.
package struct AdjustmentsQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "adjustments"

    package let key: LeaderboardKey
    let season: BoardSelector
    let user: [UInt8]?
    let offset: Int
    let limit: Int

    package init(_ key: LeaderboardKey, _ season: BoardSelector, user: [UInt8]?, offset: Int, limit: Int) {
        (self.key, self.season, self.user, self.offset, self.limit) = (key, season, user, offset, limit)
    }

    package var cost: Int { 16 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> AdjustmentPage {
        try shard.adjustments.page(of: key, season, user: user, at: offset..<offset + limit, now: now)
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .value(\.season), .optionalBytes(\.user), .count(\.offset, atMost: 1 << 40),
        .count(\.limit, atMost: Adjustment.countMax))
}

/// Gives a player bonus or penalty points.
package struct AdjustmentRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "adjust"

    package struct Answer: FieldCoded {
        package let adjustment: Adjustment
        /// False for a retry.
        package let isChange: Bool

        package static let layout = Layout(Self.init, .value(\.adjustment), .flag(\.isChange))
    }

    package let key: LeaderboardKey
    /// Without its ID.
    package private(set) var adjustment: Adjustment
    private var isDated = false
    package var isForced = false
    package var requestKey: String?

    /// - Parameter at: nil for now
    package init(_ key: LeaderboardKey, user: [UInt8], points: Int, reason: String, at: Timestamp?) {
        self.init(
            key: key,
            adjustment: Adjustment(
                id: 0, user: user, points: points, reason: reason, at: at ?? Timestamp(milliseconds: 0)))
        isDated = at != nil
    }

    private init(key: LeaderboardKey, adjustment: Adjustment) { (self.key, self.adjustment) = (key, adjustment) }

    package var writtenPlayers: [[UInt8]] { [adjustment.user] }

    package mutating func drawSeed(from random: () -> UInt64) { adjustment.id = random() }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, withLevels: false)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Answer {
        let (added, isChange) = try shard.adjust(
            adjustment, isDated: isDated, isForced: isForced, requestKey: requestKey, to: key, into: &record)
        return Answer(adjustment: added, isChange: isChange)
    }

    package static let layout = Layout(Self.init(key:adjustment:), .value(\.key), .value(\.adjustment)).then(
        .flag(\.isDated), .flag(\.isForced), .optionalText(\.requestKey))
}

package struct AdjustmentRemoval: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "remove-adjustment"

    package let key: LeaderboardKey
    let id: UInt64
    let isForced: Bool

    package init(_ key: LeaderboardKey, id: UInt64, isForced: Bool) {
        (self.key, self.id, self.isForced) = (key, id, isForced)
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, withLevels: false)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Adjustment {
        try shard.adjustments.remove(id, isForced: isForced, from: key, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .fixed(\.id), .flag(\.isForced))
}

extension LeaderboardService {
    /// None while nodes of 0.3.0 are running, since there can't be any.
    package func adjustments(
        of key: LeaderboardKey, _ season: BoardSelector = BoardSelector(), user: [UInt8]? = nil, offset: Int = 0,
        limit: Int
    ) async throws(ServiceError) -> AdjustmentPage {
        guard clusterSupports(revision: 4) else { return AdjustmentPage(adjustments: [], total: 0) }
        return try await answer(AdjustmentsQuestion(key, season, user: user, offset: offset, limit: limit)).value
    }
}
