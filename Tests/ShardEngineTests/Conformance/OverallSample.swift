import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

extension OverallStandings: SampledComponent {
    static var samples: [any StateSample] { [OverallSample()] }
}

/// A total across two levels, whose table is in memory when an operation begins.
struct OverallSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .shows { $0.rows.contains { $0.board.value == "red" } }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.replaceBoard {
            ($0.dimensions, $0.runDimensions) = (["clan", "car"], ["car"])
            $0.contest.standings = StandingsRule(dimension: "car")
        }
        for user in TestProject.players {
            for car in ["red", "blue"] { try project.submit(project.batch(user, 5) { $0.attributes = [("car", car)] }) }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let whole = try project.shard(of: project.board).resident(project.board, at: project.now)
        guard whole.definition.contest.standings != nil else { return nil }
        return try project.entry(of: user, in: project.board, BoardSelector().standings).map {
            "\($0.score[0]) on \($0.score[1])"
        }
    }
}
