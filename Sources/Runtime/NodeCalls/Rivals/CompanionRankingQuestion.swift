package import Leaderboards
package import ShardEngine
package import ShardModel

/// Ranks the answer to a `CompanionsQuestion` on a leaderboard.
package struct CompanionRankingQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "rank-companions"
    package static let isForFollowers = true

    package let key: LeaderboardKey
    package let board: BoardSelector
    package let options: ReadOptions
    private let companions: Companions
    private let player: [UInt8]?

    package init(
        _ key: LeaderboardKey, _ board: BoardSelector, _ options: ReadOptions, _ companions: Companions,
        of player: [UInt8]?
    ) {
        (self.key, self.board, self.options, self.companions, self.player) = (key, board, options, companions, player)
    }

    package var cost: Int { 1 + companions.count }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> CompanionRanking {
        var ranking = CompanionRanking()
        try ranking.fill(with: companions, of: player, key, board, metadata: options.metadata, from: shard, now: now)
        return ranking
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .value(\.board), .value(\.options), .value(\.companions), .optionalBytes(\.player))
}

// The page, then a varint for each of its entries.
extension CompanionRanking: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        page.write(to: &writer)
        for index in indices { writer.writeCount(index) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init()
        page = try Page(from: &reader)
        indices.reserveCapacity(page.entries.count)
        for _ in page.entries.indices { indices.append(try reader.readCount()) }
    }
}
