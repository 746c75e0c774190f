import EventHistories
import Events
import Leaderboards
import ShardModel

extension HistoryConformance {
    static let playChecks = [
        Check("Players and scores equal a plain count of plays that come late, twice, and over a change of clocks") {
            history in
            let differences = try await PlayModel(playCount: 4000, playerCount: 300, seed: 22).differences(in: history)
            try expect(differences.isEmpty, "\(differences.prefix(5))")
        },
        Check("An erased person stays in the sums, and is new when they play again") { history in
            let now = Timestamp(rfc3339: "2026-12-24T12:00:00Z")!
            let play = Play(
                LeaderboardKey(project: "p", id: "race"), user: [7], arrivedAt: now, reachedAt: now, isChange: true,
                isFirst: true)
            var counts: [Int] = []
            for shard in 0..<3 as Range<UInt16> {
                var part = FeedPart(
                    shard: ShardID(shard), after: nil,
                    place: ShardPoint(position: .start, number: 1, hash: .zero, epoch: 1))
                part.plays.add([play], at: LogPosition(9)) { _ in .utc }
                if shard == 1 { part.erased = [ErasedUser(project: "p", name: play.user)] }
                _ = try await history.take([part], upTo: nil, at: now)
                counts.append(try await history.players(of: "p").playerCount)
            }
            try expect(counts == [1, 1, 2], "\(counts)")
            try expect(try await history.players(of: "q").playerCount == 0, "other projects have nobody")
            let progress = try await history.countingProgress(of: "p")
            try expect(progress == CountingProgress(asOf: now, position: LogPosition(9)), "it says how far it is")
            try expect(try await history.projects(playedSince: now) == ["p"], "the project was played")
        },
        Check("A day keeps its last distribution, with exact scores") { history in
            let key = LeaderboardKey(project: "p", id: "race")
            let spreads = [(3, Column.Value.integer(1)), (3, .integer(.max)), (4, .decimal(2)), (5, .decimal(0.1))].map
            {
                ScoreSpread(day: $0, entryCount: 9, scores: Array(repeating: $1, count: ScoreSpread.percents.count))!
            }
            for spread in spreads { try await history.setSpreads([key: spread]) }
            let found = try await history.spreads(of: key, days: 0...4)
            try expect(found == Array(spreads[1...2]), "\(found)")
        },
        Check("A delivery that is noted twice counts once, and one that fails doesn't") { history in
            let now = Timestamp(seconds: 1)
            var all = ["evt_1", "evt_2"].map {
                Delivery(
                    of: $0, "season.closed", about: "race", to: EndpointKey(project: "p", id: "e"), at: nil,
                    queuedAt: now)
            }
            try await history.restart(all)
            (all[0].state, all[1].state) = (.delivered, .failed)
            let attempt = DeliveryAttempt(at: now, .init(status: 200, milliseconds: 1))
            for _ in 0..<2 { try await history.note(all.map { ($0, attempt) }) }
            try expect(try await history.deliveredTotals() == ["p": 1], "one was delivered")
        },
    ]
}
