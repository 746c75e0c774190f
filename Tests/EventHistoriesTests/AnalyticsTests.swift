import EventHistories
import Events
import Formats
import Foundation
import InMemoryPorts
import Leaderboards
import PortConformance
import ShardModel
import Testing

struct AnalyticsTests {
    /// `make torture-analytics` has ten million.
    private static let playCount = ProcessInfo.processInfo.environment["LAUREL_PLAYS"].flatMap { Int($0) } ?? 100_000

    @Test("Analytics equal a plain count of many plays")
    func many() async throws {
        let model = PlayModel(playCount: Self.playCount, playerCount: Self.playCount / 50, seed: 1)
        #expect(try await model.differences(in: InMemoryHistory()) == [])
    }

    @Test("Canary: one play too many is found")
    func canary() async throws {
        let (history, now) = (InMemoryHistory(), Timestamp(rfc3339: "2026-09-01T00:00:00Z")!)
        var part = FeedPart(
            shard: ShardID(2), after: nil, place: ShardPoint(position: .start, number: 1, hash: .zero, epoch: 1))
        let key = LeaderboardKey(project: "p", id: "board-1")
        part.plays.add(
            [Play(key, user: [1], arrivedAt: now, reachedAt: now, isChange: true, isFirst: true)], at: .start
        ) { _ in .utc }
        _ = try await history.take([part], upTo: nil, at: now)
        // The 28 days on which they are a player, and the leaderboard.
        #expect(try await PlayModel(playCount: 2000, playerCount: 50, seed: 1).differences(in: history).count == 29)
    }

    @Test("Cohorts of weeks begin on Monday, and have no share until their day is over")
    func weeks() {
        let wednesday = CivilDate("2026-11-04")!.dayNumber
        var sums = DaySums()
        (sums.new, sums[backAfter: 1], sums[backAfter: 7]) = (3, 1, 1)
        let cohorts = PlayerCourse([wednesday: sums]).cohorts(
            wednesday...wednesday, byWeeks: true, today: wednesday + 11)
        #expect(Sheet(cohorts).csv.hasSuffix("\r\n2026-11-02,3,1,33.3,,,,\r\n"))
    }

    @Test(
        "A leaderboard is dying if it has lost more than half of 50 scores or more",
        arguments: [(24, 50, true), (25, 50, false), (0, 49, false), (7, 0, false)])
    func dying(week: Int, before: Int, isDying: Bool) {
        #expect(BoardTrend("race", week: week, weekBefore: before).isDying == isDying)
    }

    @Test("A spreadsheet takes no text for a formula, and negative numbers for numbers")
    func cells() {
        let sheet = Sheet(["a", "b", "c"], rows: [[.string("=1,2"), .decimal(-4.5), .null]])
        #expect(sheet.csv == "a,b,c\r\n\"'=1,2\",-4.5,\r\n")
    }
}
