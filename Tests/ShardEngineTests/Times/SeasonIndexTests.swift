import Leaderboards
import Randomness
import ShardModel
import Testing

@testable import ShardEngine

@Suite("The index of seasons")
struct SeasonIndexTests {
    private let windows = [
        WindowDefinition(name: "day", schedule: .every(.daily)),
        WindowDefinition(name: "week", schedule: .every(.weekly)),
    ]

    private func score(_ days: Int, before now: Timestamp) -> Entrant {
        Entrant(user: "ann", score: [.integer(1)], at: now.advanced(by: .seconds(-86_400 * days)))
    }

    private func visitCount(ofOldScoresAmong dayCount: Int) throws -> Int {
        let harness = Examples.harness(LeaderboardDefinition(columns: [Examples.column()], windows: windows))
        _ = try harness.submit(SubmissionBatch((0..<dayCount).map { score($0, before: harness.now) }))
        let members = try #require(harness.shard.inMemory(Examples.key)).members
        let index = try #require(members.seasonIndex)
        let before = index.visitCount
        var batch = SubmissionBatch((0..<50).map { score(5000 + $0, before: harness.now) })
        batch.offlineSecondsMax = 3600
        #expect(try harness.submit(batch).allSatisfy { $0.refusal == nil })
        #expect(members.seasonIndex === index)
        return index.visitCount - before
    }

    @Test("Old scores look at about twice as many seasons if there are thirty times as many")
    func work() throws {
        let (few, many) = (try visitCount(ofOldScoresAmong: 30), try visitCount(ofOldScoresAmong: 900))
        #expect(few > 0 && many < 3 * few)
    }

    @Test("A batch pauses if its scores move entries in many open seasons")
    func pause() throws {
        let harness = Examples.harness(
            LeaderboardDefinition(columns: [Examples.column()], windows: windows, dimensions: ["clan"]))
        _ = try harness.submit(SubmissionBatch((0..<500).map { score($0, before: harness.now) }))
        let changes = (2..<100).map { (points: Int64) in
            Entrant(user: "ann", score: [.integer(points)], attributes: [("clan", "c\(points % 2)")])
        }
        let count = try harness.submit(SubmissionBatch(changes)).count
        #expect(count > 5 && count < 11)
    }

    @Test("It agrees with a scan while seasons open, end early, close and go", arguments: 0..<4 as Range<UInt64>)
    func agreement(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = Examples.harness(
            LeaderboardDefinition(columns: [Examples.column()], windows: windows, expiry: Expiry(seasonsKept: 20)))
        for _ in 0..<150 {
            harness.now = harness.now.advanced(by: .seconds(Int.random(in: 1...40_000, using: &random)))
            let age = Bool.random(using: &random) ? 0 : Int.random(in: 0..<80, using: &random)
            _ = try harness.submit(SubmissionBatch([score(age, before: harness.now)]))
            if Int.random(in: 0..<4, using: &random) == 0 {
                _ = harness.command { shard, record throws(Refusal) in
                    try shard.endSeason(nil, of: "day", Examples.key, into: &record)
                }
            }
            try harness.closeDueSeasons()
            harness.commit()
            let instant = harness.now.advanced(by: .seconds(Int.random(in: -4_000_000...100_000, using: &random)))
            let leaderboard = try #require(harness.shard.inMemory(Examples.key))
            for window in windows {
                for time in [instant, harness.now.advanced(by: .seconds(1))] {
                    compare(window, at: time, in: leaderboard)
                }
            }
        }
        #expect(harness.shard.inMemory(Examples.key)?.members.seasonIndex != nil)
    }

    private func compare(_ window: WindowDefinition, at instant: Timestamp, in leaderboard: Leaderboard) {
        let slots = leaderboard.seasons
        let own = slots.indices.filter { slots[$0].window == window.name }
        let found = own.last { slots[$0].season.contains(instant) }
        let season = found.map { slots[$0].season } ?? window.season(at: instant, beside: own.map { slots[$0].season })
        #expect(leaderboard.index(ofSeasonAt: instant, window: window.name) == found)
        #expect(leaderboard.season(of: window, at: instant) == season)
        #expect(leaderboard.openSeasonCount(of: window.name) == own.count { !slots[$0].isClosed })
        #expect(leaderboard.nextClosing == slots.filter { !$0.isClosed }.map(\.closesAt).min())
        guard let season else { return }
        let ended = own.filter { slots[$0].isClosed }.map { slots[$0].season.start }
        let isTooOld = ended.count >= 20 && ended.allSatisfy { season.start < $0 }
        #expect(leaderboard.isTooOld(season, of: window.name) == isTooOld)
        #expect(leaderboard.index(ofSeason: season.id, window: window.name) == found)
    }
}
