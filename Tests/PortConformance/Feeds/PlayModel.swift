package import EventHistories
import Events
import Leaderboards
import Randomness
import ShardModel

/// Feeds a history with generated plays of 150 days, and compares its analytics with sets of players.
package struct PlayModel {
    private static let dayCount = 150
    /// Its clocks are half an hour off, and are changed in that time.
    private static let zone = TimeZoneRules(id: "Australia/Adelaide")!
    private static let start = Timestamp(rfc3339: "2026-08-01T00:00:00Z")!

    private let playCount: Int
    private let playerCount: Int
    private let seed: UInt64

    package init(playCount: Int, playerCount: Int, seed: UInt64) {
        self.playCount = playCount
        self.playerCount = playerCount
        self.seed = seed
    }

    /// Everything, by days and hours of the zone.
    private struct Ledger {
        var players: [Int: Set<Int>] = [:]
        var scores: [String: [Int: Int]] = [:]
        var changes: [Int: Int] = [:]
        var minutes: [Int: [Int64: Int]] = [:]

        mutating func add(_ play: Play, of player: Int) {
            let local = zone.local(at: play.arrivedAt)
            let day = local.date.dayNumber
            scores[play.key.id, default: [:]][day, default: 0] += 1
            if play.isChange { changes[day * 24 + local.hour, default: 0] += 1 }
            minutes[day, default: [:]][play.arrivedAt.milliseconds / 60_000, default: 0] += 1
            guard play.reachedAt.advanced(by: .seconds(30 * 86_400)) >= play.arrivedAt else { return }
            players[zone.local(at: play.reachedAt).date.dayNumber, default: []].insert(player)
        }
    }

    package func differences(in history: any FeedReader & PlayStore) async throws -> [String] {
        let ledger = try await feed(history)
        let today = Self.start.day + Self.dayCount
        return compare(try await history.players(of: "p"), ledger, today)
            + (try await compareScores(history, ledger, today))
    }

    private func feed(_ history: any FeedReader) async throws -> Ledger {
        var (random, ledger, place) = (SplitMix64(seed: seed), Ledger(), ShardPoint?.none)
        var plays: [Play] = []
        for number in 0..<playCount {
            // In fives, so that minutes are divided among transactions.
            let now = Self.start.advanced(by: .seconds(number / 5 * 5 * Self.dayCount * 86_400 / playCount))
            // Mostly those who came lately, and now and then anybody.
            let known = 1 + number * playerCount / playCount
            let player = known - random.below(random.below(4) == 0 ? known : 1 + known / 20)
            let lateness = random.below(10) == 0 ? random.below(40 * 86_400) : 0
            let play = Play(
                LeaderboardKey(project: "p", id: "board-\(random.below(3))"), user: Array("player-\(player)".utf8),
                arrivedAt: now,
                reachedAt: now.advanced(by: .seconds(-lateness)), isChange: random.below(3) == 0, isFirst: false)
            ledger.add(play, of: player)
            plays.append(play)
            guard random.below(playCount / 60) == 0 || number == playCount - 1 else { continue }
            let next = ShardPoint(position: .start, number: UInt64(number), hash: .zero, epoch: 1)
            var part = FeedPart(shard: ShardID(1), after: place, place: next)
            part.plays.add(plays, at: .start) { _ in Self.zone }
            for _ in 0...random.below(2) { _ = try await history.take([part], upTo: nil, at: now) }
            (plays, place) = ([], next)
        }
        return ledger
    }

    private func compare(_ course: PlayerCourse, _ ledger: Ledger, _ today: Int) -> [String] {
        var (lastDays, differences) = ([Int](repeating: .min, count: playerCount + 1), [String]())
        for day in Self.start.day - 31...today + 30 {
            let players = ledger.players[day] ?? []
            let new = players.filter { lastDays[$0] == .min }
            for player in players { lastDays[player] = day }
            let expected: [Int?] =
                [players.count, new.count] + [7, 28].map { length in lastDays.count { $0 > day - length } }
            let back = [1, 7, 28].map {
                day + $0 < today ? new.intersection(ledger.players[day + $0] ?? []).count : nil
            }
            let own = course.days(day...day)[0]
            let found =
                [own.players, own.new, own.weekPlayers, own.monthPlayers] + course.cohort(day...day, today: today).back
            if found != expected + back { differences.append("day \(day): \(found), not \(expected + back)") }
        }
        return differences
    }

    private func compareScores(_ history: any PlayStore, _ ledger: Ledger, _ today: Int) async throws -> [String] {
        var differences: [String] = []
        let (days, hours) = (Self.start.day...today, (today - 89) * 24..<today * 24)
        let trends = try await history.trends(of: "p", today: today, limit: 10)
        for (board, scores) in ledger.scores {
            let span = ScoreSpan(.day, days.lowerBound, project: "p", leaderboard: board)
            if try await history.scores(from: span, count: days.count).sums.map(\.scores)
                != days.map({ scores[$0] ?? 0 })
            {
                differences.append("the scores of \(board)")
            }
            let sums = [0...0, 1...7, 8...14].map { $0.reduce(0) { $0 + (scores[today - $1] ?? 0) } }
            if !trends.contains(BoardTrend(board, today: sums[0], week: sums[1], weekBefore: sums[2])) {
                differences.append("the trend of \(board)")
            }
        }
        let peaks = try await history.scores(from: ScoreSpan(.day, days.lowerBound, project: "p"), count: days.count)
        if peaks.sums.map(\.peak) != days.map({ ledger.minutes[$0]?.values.max() ?? 0 }) { differences.append("peaks") }
        let changes = try await history.scores(
            from: ScoreSpan(.hour, hours.lowerBound, project: "p"), count: hours.count)
        if changes.sums.map(\.changes) != hours.map({ ledger.changes[$0] ?? 0 }) {
            differences.append("changes by hour")
        }
        return differences
    }
}
