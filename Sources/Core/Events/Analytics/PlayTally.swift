import Cryptography
package import Leaderboards
package import ShardModel

/// Plays that were read and aren't stored yet, reduced to what counts.
///
/// A score counts in the minute in which it arrived. Its player counts on the day on which it was reached.
package struct PlayTally: Sendable {
    /// A score that was reached longer before it arrived is an import of the past, and makes nobody an active player.
    package static let lateDaysMax = 30

    private struct Minute: Hashable {
        var leaderboard: String
        var number: Int
    }

    private struct Project {
        let zone: TimeZoneRules
        let digestPrefix: SHA256
        var progress = CountingProgress()
        var minutes: [Minute: ScoreSums] = [:]
        /// By day.
        var visits: [Int: [PlayerDigest]] = [:]
        /// The last answer of `zone`.
        private var known: (second: Int64, day: Int)?

        init(_ id: String, zone: TimeZoneRules) {
            self.zone = zone
            digestPrefix = PlayerDigest.prefix(for: id)
        }

        /// Precondition: there are plays, and all have the same leaderboard and time of arrival.
        mutating func add(_ plays: ArraySlice<Play>, at position: LogPosition) {
            let (leaderboard, arrivedAt) = (plays.first!.key.id, plays.first!.arrivedAt)
            var sums = ScoreSums(scores: plays.count)
            var (today, players) = (0, [PlayerDigest]())
            players.reserveCapacity(plays.count)
            for play in plays {
                if play.isChange { sums.changes += 1 }
                if play.isFirst { sums.newEntries += 1 }
                let lateness = arrivedAt.milliseconds - play.reachedAt.milliseconds
                if lateness > Int64(PlayTally.lateDaysMax) * 86_400_000 { continue }
                let day = day(at: min(play.reachedAt, arrivedAt))
                if day != today, !players.isEmpty { visits[today, default: []] += exchange(&players, with: []) }
                today = day
                players.append(PlayerDigest(of: play.user, after: digestPrefix))
            }
            if !players.isEmpty { visits[today, default: []] += players }
            progress.advance(to: CountingProgress(asOf: arrivedAt, position: position))
            let minute = Minute(leaderboard: leaderboard, number: Int(arrivedAt.milliseconds / 60_000))
            minutes[minute, default: ScoreSums()] += sums
        }

        private mutating func day(at time: Timestamp) -> Int {
            if let known, known.second == time.milliseconds / 1000 { return known.day }
            let day = zone.day(at: time)
            known = (time.milliseconds / 1000, day)
            return day
        }

        mutating func add(_ other: Project) {
            progress.advance(to: other.progress)
            for (minute, sums) in other.minutes { minutes[minute, default: ScoreSums()] += sums }
            for (day, players) in other.visits { visits[day, default: []] += players }
        }
    }

    private var projects: [String: Project] = [:]

    package init() {}

    package var isEmpty: Bool { projects.isEmpty }
    package var projectIDs: [String] { Array(projects.keys) }

    /// An estimate of its memory.
    package var byteCount: Int {
        let minuteCount: Int = projects.values.reduce(0) { $0 + $1.minutes.count }
        return visits.count * MemoryLayout<PlayerDigest>.stride + minuteCount * MemoryLayout<(Minute, ScoreSums)>.stride
    }

    /// - Parameter position: of the record that has them
    package mutating func add(_ plays: [Play], at position: LogPosition, zone: (_ project: String) -> TimeZoneRules) {
        var end = 0
        while end < plays.count {
            let (start, id, board, time) = (end, plays[end].key.project, plays[end].key.id, plays[end].arrivedAt)
            while end < plays.count, plays[end].arrivedAt == time, plays[end].key.id == board,
                plays[end].key.project == id
            { end += 1 }
            projects[id, default: Project(id, zone: zone(id))].add(plays[start..<end], at: position)
        }
    }

    package mutating func add(_ other: PlayTally) {
        for (id, project) in other.projects { projects[id, default: Project(id, zone: project.zone)].add(project) }
    }

    // MARK: Storing

    /// Moves the visits out, for a store that counts them later. `changes` then has no players or days.
    package mutating func takeVisits() -> Visits {
        defer { for id in projects.keys { projects[id]!.visits = [:] } }
        return visits
    }

    private var visits: Visits {
        var visits = Visits()
        for (id, project) in projects {
            for (day, players) in project.visits { visits.groups[Visits.Group(project: id, day: day)] = players }
        }
        return visits
    }

    /// The minutes that `changes` must know, if they are stored.
    package var minutes: Set<Int> { Set(projects.values.flatMap { $0.minutes.keys.map(\.number) }) }

    /// The rows that a store must write.
    package struct Changes: Sendable {
        /// These replace what is stored…
        package var players: [PlayerDigest: PlayerDays] = [:]
        /// …and these are added to it.
        package var days: [String: [Int: DaySums]] = [:]
        package var spans: [ScoreSpan: ScoreSums] = [:]
        package var progress: [String: CountingProgress] = [:]
    }

    package func changes(
        players known: [PlayerDigest: PlayerDays], minutes stored: [ScoreSpan: ScoreSums]
    ) -> Changes {
        var changes = Changes()
        let sorted = SortedVisits(visits)
        let counted = sorted.changes(to: sorted.players.map { known[$0] })
        for change in counted.players { changes.players[change.player] = change.days }
        changes.days = counted.days
        for (id, project) in projects {
            changes.progress[id] = project.progress
            Self.addSpans(of: project, id, stored, to: &changes.spans)
        }
        return changes
    }

    private static func addSpans(
        of project: Project, _ id: String, _ stored: [ScoreSpan: ScoreSums], to spans: inout [ScoreSpan: ScoreSums]
    ) {
        func add(_ sums: ScoreSums, minute: Int, _ leaderboard: String) {
            let local = project.zone.local(at: Timestamp(seconds: Int64(minute) * 60))
            let day = local.date.dayNumber
            for (step, start) in [(ScoreSpan.Step.hour, day * 24 + local.hour), (.day, day)] {
                spans[ScoreSpan(step, start, project: id, leaderboard: leaderboard), default: ScoreSums()] += sums
            }
        }
        var whole: [Int: ScoreSums] = [:]
        for (minute, sums) in project.minutes {
            add(sums, minute: minute.number, minute.leaderboard)
            whole[minute.number, default: ScoreSums()] += sums
        }
        for (minute, var sums) in whole {
            let span = ScoreSpan(.minute, minute, project: id)
            sums.peak = sums.scores + (stored[span]?.scores ?? 0)
            spans[span] = sums
            add(sums, minute: minute, "")
        }
    }
}

/// The latest score of a project that was counted.
package struct CountingProgress: Hashable, Sendable {
    package private(set) var asOf: Timestamp
    package private(set) var position: LogPosition

    package init(asOf: Timestamp = Timestamp(seconds: 0), position: LogPosition = .start) {
        self.asOf = asOf
        self.position = position
    }

    package mutating func advance(to other: CountingProgress) {
        (asOf, position) = (max(asOf, other.asOf), max(position, other.position))
    }
}

extension TimeZoneRules {
    /// The local day, counted from 1970-01-01.
    package func day(at time: Timestamp) -> Int { local(at: time).date.dayNumber }
}
