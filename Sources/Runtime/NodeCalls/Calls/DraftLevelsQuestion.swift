package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks which rankings of some levels a replay may change. Like `DraftQuestion`, it changes nothing.
package struct DraftLevelsQuestion: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "replay-levels"

    package var key: LeaderboardKey
    package var offset: Int

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] { shard.missing(for: key) }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> DraftLevelPage {
        try shard.reranking.changedLevels(of: key, from: offset, now: record.time)
    }

    package static let layout = Layout(Self.init, .value(\.key), .count(\.offset))
}
