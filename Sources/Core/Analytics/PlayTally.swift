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

    private struct Visit: Hashable {
        var player: PlayerDigest
        var day: Int
    }

    private struct Project {
        var zone: TimeZoneRules
        var progress = CountingProgress()
        var minutes: [Minute: ScoreSums] = [:]
        var visits: Set<Visit> = []

        mutating func add(_ play: Play, at position: LogPosition) {
            progress.advance(to: CountingProgress(asOf: play.arrivedAt, position: position))
            let minute = Minute(leaderboard: play.key.id, number: Int(play.arrivedAt.milliseconds / 60_000))
            minutes[minute, default: ScoreSums()] += ScoreSums(
                scores: 1, changes: play.isChange ? 1 : 0, newEntries: play.isFirst ? 1 : 0)
            let lateness = play.arrivedAt.milliseconds - play.reachedAt.milliseconds
            if lateness > Int64(PlayTally.lateDaysMax) * 86_400_000 { return }
            let day = zone.day(at: min(play.reachedAt, play.arrivedAt))
            visits.insert(Visit(player: PlayerDigest(of: play.user, in: play.key.project), day: day))
        }

        mutating func add(_ other: Project) {
            progress.advance(to: other.progress)
            for (minute, sums) in other.minutes { minutes[minute, default: ScoreSums()] += sums }
            visits.formUnion(other.visits)
        }
    }

    private var projects: [String: Project] = [:]

    package init() {}

    package var isEmpty: Bool { projects.isEmpty }

    /// - Parameter position: of the record that has them
    package mutating func add(_ plays: [Play], at position: LogPosition, zone: (_ project: String) -> TimeZoneRules) {
        for play in plays {
            projects[play.key.project, default: Project(zone: zone(play.key.project))].add(play, at: position)
        }
    }

    package mutating func add(_ other: PlayTally) {
        for (id, project) in other.projects { projects[id, default: Project(zone: project.zone)].add(project) }
    }

    // MARK: Storing

    /// The players and the minutes that `changes` must know, if they are stored.
    package var players: [PlayerDigest] { projects.values.flatMap { $0.visits.map(\.player) } }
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
        for (id, project) in projects {
            var sums: [Int: DaySums] = [:]
            // Earlier days first, so that none is out of reach because of a later one.
            for visit in project.visits.sorted(by: { $0.day < $1.day }) {
                let before = changes.players[visit.player] ?? known[visit.player]
                var days = before ?? PlayerDays(visit.day, counting: &sums)
                days.add(visit.day, counting: &sums)
                if days != before { changes.players[visit.player] = days }
            }
            (changes.days[id], changes.progress[id]) = (sums, project.progress)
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
