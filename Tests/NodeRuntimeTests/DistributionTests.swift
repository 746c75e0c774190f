import Leaderboards
import NodeCalls
import NodeRuntime
import ShardModel
import Testing

@Suite("Distributions of scores", .timeLimit(.minutes(20)))
struct DistributionTests {
    @Test("Each mark is the last score among the best, from either end")
    func marks() async throws {
        try await NodePlace().run { node async throws in
            _ = try await node.create(.a, .points())
            let empty = try await node.distribution(.a, BoardSelector(), ReadOptions())
            #expect(empty.value.marks.isEmpty && empty.value.total == 0)
            let points = (1...57).map { Int64($0 * $0) }
            let batch = SubmissionBatch(points.map { ("user-\($0)", .a, $0) })
            _ = try await node.submit(batch, project: LeaderboardKey.a.project, upload: nil)
            for isFromOtherEnd in [false, true] {
                let found = try await node.distribution(
                    .a, BoardSelector(), ReadOptions(), isFromOtherEnd: isFromOtherEnd)
                #expect(found.value.total == 57)
                #expect(found.value.marks.map(\.percent) == ScoreDistribution.percents)
                for mark in found.value.marks {
                    let best = points.filter {
                        let score = Score([.integer($0)])
                        return isFromOtherEnd ? score[0] <= mark.score[0] : score[0] >= mark.score[0]
                    }
                    #expect(best.count == mark.rank.number)
                    // One entry less would not be so many.
                    #expect(best.count * 100 >= mark.percent * 57 && (best.count - 1) * 100 < mark.percent * 57)
                }
            }
            #expect(
                await problem { try await node.distribution(.b, BoardSelector(), ReadOptions()) }
                    == .refused(.unknownLeaderboard))
        }
    }
}
