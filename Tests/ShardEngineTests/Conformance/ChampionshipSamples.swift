import Leaderboards
import ShardModel

@testable import ShardEngine

extension Adjustments: SampledComponent {
    static var samples: [any StateSample] { [AdjustmentSample()] }
}

extension ClearedEntries: SampledComponent {
    static var samples: [any StateSample] { [ClearedEntrySample()] }
}

/// A bonus for each player.
struct AdjustmentSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .shows { $0.leaderboards.contains { !$0.adjustments.isEmpty } },
            payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try OverallSample().fill(project)
        for (id, user) in zip(UInt64(1)..., TestProject.players) {
            let bonus = Adjustment(id: id, user: user, points: 1500, reason: "Pole", at: project.now)
            try project.change(project.board) {
                _ = try $0.adjust(
                    bonus, isDated: false, isForced: false, requestKey: nil, to: project.board, into: &$1)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let page = try project.shard(of: project.board).adjustments.page(
            of: project.board, BoardSelector(), user: user, at: 0..<9, now: project.now)
        return page.adjustments.first.map { "\($0.points) for \($0.reason)" }
    }
}

/// What an undo would bring back. The players have no other level.
struct ClearedEntrySample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .shows { $0.rows.contains { $0.isDraft && $0.board.value == "alps" } },
            payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.replaceBoard { ($0.dimensions, $0.runDimensions) = (["clan", "track"], ["track"]) }
        for user in TestProject.players {
            try project.submit(project.batch(user, 5) { $0.attributes = [("track", "alps")] })
        }
        let alps = LevelName(dimension: nil, value: "alps")
        try project.change(project.board) {
            _ = try $0.levelClearing.begin(alps, in: project.board, requestKey: nil, into: &$1)
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let shard = try project.shard(of: project.board)
        let levels = shard.levelNumbers(of: try shard.resident(project.board, at: project.now))
        let kept = levels.compactMap { shard.residentLeaderboard($0).clearedPlayer(user) }
        return kept.first.map { "\($0.entries.count) entries" }
    }
}
