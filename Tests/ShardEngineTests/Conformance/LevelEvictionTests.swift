import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

struct LevelEvictionTests {
    private let ended = BoardSelector(window: "day", season: BoardSelector.previousSeason).standings

    private func closedSeason() throws -> TestProject {
        let project = try TestProject("game", in: TestCluster())
        try OverallSample().fill(project)
        try project.change(project.board) {
            try $0.setClock(of: project.board, to: nil, advancedBy: .seconds(86_400), into: &$1)
        }
        return project
    }

    @Test("When memory is short, a closed season's table stays only until it has been read")
    func tables() throws {
        let project = try closedSeason()
        let shard = try project.cluster[project.board].loading {
            $0.missing(for: project.board, ended, now: project.now)
        }.shard
        #expect(shard.overall.evict(byteCount: .max, at: project.now) == 0)
        #expect(try project.entry(of: TestProject.ann, in: project.board, ended) != nil)
        #expect(shard.overall.evict(byteCount: .max, at: project.now) > 0)
        #expect(shard.overall.memoryBytes == 0)
        #expect(try project.entry(of: TestProject.ann, in: project.board, ended) != nil)
    }

    @Test("Loading all levels ends although an eviction follows each")
    func levels() throws {
        let project = try closedSeason()
        let harness = project.cluster[project.board]
        harness.checkpoint()
        _ = harness.shard.evict(byteCount: .max)
        let shard = try harness.loading { $0.missing(for: project.board, withLevels: false) }.shard
        let pieces = shard.missing(for: project.board)
        #expect(pieces.count == 2)
        for piece in pieces {
            try harness.load([piece])
            _ = shard.evict(byteCount: .max, sparing: AwaitedLevels(loading: Set(pieces), in: shard))
        }
        #expect(shard.missing(for: project.board).isEmpty)
    }
}
