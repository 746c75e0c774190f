import Leaderboards
import ShardModel

@testable import ShardEngine

/// The winner of a closed season is erased, and both players stay behind her.
struct KeptPlaceSample: StateSample {
    private var ended: BoardSelector { BoardSelector(window: "day", season: BoardSelector.previousSeason) }

    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .omits(because: "it names nobody"), payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        let (key, winner) = (project.board, Array("cid-player".utf8))
        try project.submit(project.batch(winner, 100))
        try project.change(key) { try $0.setClock(of: key, to: nil, advancedBy: .seconds(86_400), into: &$1) }
        try project.change(key) { try $0.erase(key, user: winner, into: &$1) }
        project.history.removeAll { $0.user == winner }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        guard let entry = try project.entry(of: user, in: project.board, ended) else { return nil }
        let result = try project.shard(of: project.board).results.result(
            project.board, ended, of: user, at: 0..<9, now: project.now)
        return result.places.first { $0.rank > entry.rank.number }.map { "rank \($0.rank)" }
    }
}
