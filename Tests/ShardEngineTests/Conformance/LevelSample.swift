import Leaderboards
import ShardModel

@testable import ShardEngine

extension Levels: SampledComponent {
    static var samples: [any StateSample] { [LevelSample()] }
}

/// A level that was declared, played and cleared. Both players see the same one.
struct LevelSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .keepsAnonymously,
            selfErasure: .keepsAnonymously, purge: .removes, export: .omits(because: "It names no player"),
            payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.replaceBoard {
            $0.dimensions.append("track")
            $0.runDimensions = ["track"]
        }
        for user in TestProject.players {
            try project.submit(project.batch(user, 9) { $0.attributes = [("track", "oval")] })
            try project.submit(project.batch(user, 5) { $0.attributes = [("track", "alps")] })
        }
        let (alps, settings) = (LevelName(dimension: nil, value: "alps"), LevelSettings(title: "The Alps"))
        try project.change(project.board) { try $0.levels.set(settings, of: alps, in: project.board, into: &$1) }
        try project.change(project.board) {
            try $0.levelClearing.begin(alps, in: project.board, requestKey: nil, into: &$1)
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let shard = try project.shard(of: project.board)
        guard try shard.resident(project.board, at: project.now).form.hasLevels else { return nil }
        var query = LevelQuery(limit: 1)
        query.readsRankings = false
        let page = try shard.levels.page(query, of: project.board, metadata: false, now: project.now)
        return page.rows.first.map { "\($0.level)" }
    }
}
