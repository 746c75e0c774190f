/// A tenant's definition of a window: a name, a schedule, a time zone, and a grace period for late scores.
///
/// May be invalid: `problems(at:)` returns the reasons. Only a valid definition has a `calendar`.
package struct WindowDefinition: Hashable, Sendable {
    /// 1 to 64 of `A-Z a-z 0-9 _ -`.
    package let name: String
    package let schedule: WindowSchedule
    /// An IANA name such as `Europe/Oslo`, or `UTC`.
    package let timeZone: String
    /// Grace period after the end of a season, in which scores made during the season are still accepted. 0 to 7 days.
    package let grace: Duration
    /// For a window of *snapshots*, how many are kept: scores don't enter it, but each of its seasons shows the all-time
    /// ranking as it was at the season's end. Nil for a window that has rankings of its own.
    package let snapshotsKept: Int?
    /// Nil if the schedule or the time zone is invalid.
    package let calendar: SeasonCalendar?

    package init(
        name: String, schedule: WindowSchedule, timeZone: String = "UTC", grace: Duration = .zero,
        keepingSnapshots snapshotsKept: Int? = nil
    ) {
        self.snapshotsKept = snapshotsKept
        self.name = name
        self.schedule = schedule
        self.timeZone = timeZone
        self.grace = grace
        calendar = TimeZoneRules(id: timeZone).flatMap { SeasonCalendar(schedule, in: $0) }
    }

    package static let nameByteCountMax = 64
    package static let snapshotsMax = 1000
    package static let graceMax = Duration.seconds(7 * 86_400)

    /// Reserved name of the window that every leaderboard has, and of its only season.
    package static let allTimeName = "all-time"
    package static let allTime = WindowDefinition(name: allTimeName, schedule: .allTime)
}

extension WindowDefinition {
    /// All problems of the window. `field` is its path in the document.
    package func problems(at field: String) -> [DefinitionProblem] {
        var problems: [DefinitionProblem] = []
        func problem(_ name: String, _ code: String, _ message: String) {
            problems.add(path(field, name), code, message)
        }
        if !(1...Self.nameByteCountMax).contains(name.utf8.count) || !name.utf8.allSatisfy(\.isNameByte) {
            problem("name", "name", "A name must have 1 to 64 of the characters A-Z a-z 0-9 _ -.")
        }
        if (name == Self.allTimeName) != (schedule == .allTime) {
            problem(
                "name", "reserved",
                "'\(Self.allTimeName)' is reserved for the window without resets, which every leaderboard has.")
        }
        problems += schedule.problems(at: field)
        if TimeZoneRules(id: timeZone) == nil {
            problem("timezone", "time_zone", "The time zone must be UTC or an IANA name such as Europe/Oslo.")
        }
        if grace < .zero || grace > Self.graceMax {
            problem("grace_seconds", "range", "The grace period must be 0 to 604800 seconds (7 days).")
        }
        guard let snapshotsKept else { return problems }
        if !(1...Self.snapshotsMax).contains(snapshotsKept) {
            problem("snapshots", "range", "A window keeps 1 to \(Self.snapshotsMax) snapshots.")
        }
        if grace != .zero { problem("grace_seconds", "range", "Snapshots are taken at once, without a grace period.") }
        if case .every = schedule { return problems }
        problem("every", "missing_field", "Snapshots are taken every day, week, month or year.")
        return problems
    }
}

extension WindowDefinition {
    /// Same as `SeasonCalendar.season(at:)`; nil if the definition is invalid.
    package func season(at instant: Timestamp) -> Season? { calendar?.season(at: instant) }

    package func season(withID id: String) -> Season? { calendar?.season(withID: id) }

    /// Same as `SeasonCalendar.upcoming(_:after:)`: the next resets.
    package func upcoming(_ count: Int, after instant: Timestamp) -> [Season] {
        calendar?.upcoming(count, after: instant) ?? []
    }

    /// When a season stops accepting scores: `grace` after its end. Nil if it never ends.
    package func closing(of season: Season) -> Timestamp? { season.end?.advanced(by: grace) }

    /// The number of open seasons at which a backfill stops.
    package static let openSeasonCountMax = 1000
}
