package import EventHistories
package import Events
package import Leaderboards
import ShardModel

extension InMemoryHistory: PlayStore {
    struct Plays {
        var players: [PlayerDigest: PlayerDays] = [:]
        var days: [String: [Int: DaySums]] = [:]
        var spans: [ScoreSpan: ScoreSums] = [:]
        var progress: [String: CountingProgress] = [:]
        var spreads: [LeaderboardKey: [Int: ScoreSpread]] = [:]

        mutating func count(_ tally: PlayTally, erasing erased: [ErasedUser]) {
            let changes = tally.changes(players: players, minutes: spans)
            players.merge(changes.players) { $1 }
            for (project, own) in changes.days {
                for (day, sums) in own { days[project, default: [:]][day, default: DaySums()] += sums }
            }
            for (span, sums) in changes.spans { spans[span, default: ScoreSums()] += sums }
            for (project, latest) in changes.progress { progress[project, default: latest].advance(to: latest) }
            for user in erased { players[PlayerDigest(of: user.name, in: user.project)] = nil }
        }
    }

    package func countingProgress(of project: String) async throws(FeedError) -> CountingProgress? {
        try withPlays { $0.progress[project] }
    }

    package func projects(playedSince time: Timestamp) async throws(FeedError) -> [String] {
        try withPlays { $0.progress.filter { $0.value.asOf >= time }.keys.sorted() }
    }

    package func players(of project: String) async throws(FeedError) -> PlayerCourse {
        try withPlays { PlayerCourse($0.days[project] ?? [:]) }
    }

    package func scores(from first: ScoreSpan, count: Int) async throws(FeedError) -> ScoreCourse {
        try withPlays { plays in
            let sums = (0..<count).map { offset in
                var span = first
                span.start += offset
                return plays.spans[span] ?? ScoreSums()
            }
            return ScoreCourse(from: first, sums)
        }
    }

    package func trends(of project: String, today: Int, limit: Int) async throws(FeedError) -> [BoardTrend] {
        try withPlays { plays in
            var trends: [String: BoardTrend] = [:]
            for (span, sums) in plays.spans where span.step == .day && span.project == project {
                let age = today - span.start
                guard !span.leaderboard.isEmpty, 0...14 ~= age else { continue }
                let part: WritableKeyPath<BoardTrend, Int> = age == 0 ? \.today : age <= 7 ? \.week : \.weekBefore
                trends[span.leaderboard, default: BoardTrend(span.leaderboard)][keyPath: part] += sums.scores
            }
            func order(_ trend: BoardTrend) -> (Int, String) {
                (-(trend.today + trend.week + trend.weekBefore), trend.leaderboard)
            }
            return Array(trends.values.sorted { order($0) < order($1) }.prefix(limit))
        }
    }

    package func setSpreads(_ spreads: [LeaderboardKey: ScoreSpread]) async throws(FeedError) {
        try withPlays { for (key, spread) in spreads { $0.spreads[key, default: [:]][spread.day] = spread } }
    }

    package func spreads(of key: LeaderboardKey, days: ClosedRange<Int>) async throws(FeedError) -> [ScoreSpread] {
        try withPlays { plays in days.compactMap { plays.spreads[key]?[$0] } }
    }
}
