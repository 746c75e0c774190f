import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("A withheld result is announced once its hold has ended")
struct ResultReleaseTests {
    private let project: TestProject
    private let cheat = Array("cid-player".utf8)
    private var harness: ShardHarness { project.cluster[project.board] }

    /// The season has closed, and its winner's run has no verdict.
    init() throws {
        project = try TestProject("game", in: TestCluster())
        try project.requireVerdicts {
            ($0.contest.groups, $0.contest.rewards[0].rank) = ([], 1)
            $0.contest.runs?.verification?.topCount = 1
            $0.contest.runs?.verification?.waitSeconds = 60
        }
        try project.submit(project.batch(TestProject.ann, 100))
        try project.finishRun(cheat, 50)
        try project.change(project.board) { try $0.removeEntry(project.board, user: TestProject.ann, into: &$1) }
        for seconds in [86_400, 120, 10] { try work(after: seconds) }
    }

    private func work(after seconds: Int) throws {
        project.cluster.advance(by: .seconds(seconds))
        for _ in 0..<16 where harness.shard.hasDueWork(at: harness.now) {
            try harness.closeDueSeasons()
            harness.commit()
        }
        #expect(!harness.shard.hasDueWork(at: harness.now))
    }

    private func announcementCount() throws -> Int {
        var (places, boards) = (RecordPlaces(), FeedBoards())
        return try places.events(of: harness.payloads, &boards).count { $0.type == .seasonSettled }
    }

    @Test("Also if its leaderboard leaves memory first", arguments: [LifecycleOperation.eviction, .recovery])
    func interrupted(operation: LifecycleOperation) throws {
        #expect(try announcementCount() == 0)
        try project.change(project.board) { try $0.setHidden(true, project.board, user: cheat, into: &$1) }
        try project.perform(operation)
        try work(after: 10)
        #expect(try announcementCount() == 1)
    }

    @Test("Also if a project's ban ends it on disk. Until then, the leaderboard is rarely loaded")
    func onDisk() throws {
        try project.perform(.eviction)
        #expect(!harness.shard.hasDueWork(at: harness.now.advanced(by: .seconds(300))))
        try harness.commit { try $0.setBanned(true, project: project.name, user: cheat, isTold: true, into: &$1) }
        try work(after: 600)
        #expect(try announcementCount() == 1)
    }
}
