import Leaderboards
import ShardModel

@testable import ShardEngine

// The operations in which the features of a contest meet. None of them concerns the two players' own state.
extension TestProject {
    private static let stranger = Array("cid-player".utf8)

    func closeSeasons() throws {
        for window in try shard(of: board).describe(board, now: now).definition.windows {
            try change(board) { shard, record in
                _ = try? shard.endSeason(nil, of: window.name, board, into: &record)
            }
        }
        cluster.advance(by: .seconds(2))
        try cluster[board].closeDueSeasons()
        cluster[board].commit()
    }

    func rewrite() throws {
        try change(board) { shard, record in
            let whole = try shard.resident(board, at: record.time)
            var score = Score()
            for type in whole.form.columnTypes { score.append(bits: 0, type: type) }
            for entry in [StoredEntry(score: score, at: record.time), nil] {
                shard.rewriteEntry(of: Self.stranger, in: nil, of: whole, to: entry, into: &record)
            }
        }
    }

    func clearLevel() throws {
        guard let dimension = try shard(of: board).describe(board, now: now).definition.runDimensions.first else {
            return
        }
        let level = LevelName(dimension: dimension, value: "quarry")
        let scores = batch(Self.stranger, 0) { $0.attributes = [(dimension, level.value)] }
        if let refusal = try cluster[board].submit(scores, project: name)[0].refusal { throw refusal }
        cluster[board].commit()
        try change(board) { _ = try $0.levelClearing.begin(level, in: board, requestKey: nil, into: &$1) }
    }
}
