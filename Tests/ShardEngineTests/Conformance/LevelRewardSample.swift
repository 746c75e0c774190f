import Leaderboards
import ShardModel

@testable import ShardEngine

/// Claims on a level, and the places that they were made for.
struct LevelRewardSample: StateSample {
    private var ended: BoardSelector {
        BoardSelector(window: "day", season: "2026-10-24", dimension: "car", value: "red")
    }

    var contract: Contract { ClaimSample().contract }

    func fill(_ project: TestProject) throws {
        try project.replaceBoard {
            ($0.dimensions, $0.runDimensions) = (["clan", "car"], ["car"])
            $0.contest.rewards[0].dimension = "car"
        }
        for user in TestProject.players {
            try project.submit(project.batch(user, 5) { $0.attributes = [("car", "red")] })
        }
        try project.change(project.board) {
            try $0.setClock(of: project.board, to: nil, advancedBy: .seconds(86_400), into: &$1)
        }
        for user in TestProject.players {
            try project.change(project.board) {
                try $0.paying.claim(project.board, ended, for: user, requestKey: nil, into: &$1)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        guard try project.shard(of: project.board).resident(project.board, at: project.now).form.hasLevels,
            try project.entry(of: user, in: project.board, ended) != nil
        else { return nil }
        return try project.shard(of: project.board).results.rewards(
            project.board, ended, of: user, at: 0..<9, now: project.now
        ).winners.first.map { "\($0.claim)" }
    }
}
