package import Leaderboards
package import ShardEngine
package import ShardModel

/// Compares some rows of a ranking with those of its draft.
///
/// It changes nothing, but needs what only changes load: two rankings in memory.
package struct DraftQuestion: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "replay-preview"

    package struct Answer: Hashable, FieldCoded {
        /// Nil unless the draft is ready.
        package var comparison: DraftComparison?
        /// All that an exchange would replace. Only with the first rows of the usual ranking.
        package var rankings: [DraftRanking] = []

        package static let layout = Layout(Self.init, .optional(\.comparison), .value(\.rankings))
    }

    package var key: LeaderboardKey
    /// Nil for the usual one.
    package var ranking: DraftRanking?
    package var offset: Int

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.reranking.missingForComparison(of: key, ranking, now: now)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Answer {
        var answer = Answer(
            comparison: try shard.reranking.compareDraft(of: key, ranking, from: offset, now: record.time))
        if ranking == nil, offset == 0 {
            answer.rankings = try shard.reranking.draftRankings(of: key, now: record.time)
        }
        return answer
    }

    package static let layout = Layout(Self.init, .value(\.key), .optional(\.ranking), .count(\.offset))
}

extension DraftComparison: FieldCoded {
    package static let layout = Layout(
        Self.init, .count(\.count), .count(\.movedCount), .list(\.moves, atMost: moveCountMax), .count(\.totalBefore),
        .count(\.totalAfter), .list(\.firstBefore, atMost: 1 << 24), .list(\.firstAfter, atMost: 1 << 24),
        .flag(\.isSame)
    ).then(.value(\.rewardChanges))
}

extension DraftComparison.Move: FieldCoded {
    package static let layout = Layout(Self.init, .bytes(\.user), .rank(\.before), .optionalRank(\.after))
}
