import PageParts
import Leaderboards

extension DefinitionFields {
    /// Returns the windows that tournaments and rewards can use.
    func seasons(_ windows: inout [WindowDefinition]) -> References {
        let list = FormBinder.List(
            field: "windows", title: "Window", countMax: LeaderboardDefinition.windowCountMax, blanks: blankWindows)
        let warning = exists ? " Removing a window hides its past seasons." : ""
        var keys: [String] = []
        form.section("Seasons", "Each window ranks its own seasons, beside the all-time ranking." + warning) {
            keys = form.list(list, &windows) { window(&$0, isStored: exists && $1) }
        }
        return zip(keys, windows).filter { $1.snapshotsKept == nil && $1.schedule != .allTime }
            .map { ($0, $1.name, $1.name) }
    }

    private var blankWindows: [(label: String, row: WindowDefinition)] {
        let zone = TimeZoneRules(id: timeZone) ?? .utc
        func midnight(inDays days: Int) -> Timestamp {
            zone.timestamp(ofLocal: CivilTime(Timestamp(day: zone.local(at: now).asUTC.day + days)))
        }
        let schedules: [(String, String, WindowSchedule?)] = [
            ("Add repeating seasons", "season", .every(.monthly)),
            ("Add an event", "event", .fixed(from: midnight(inDays: 1), until: midnight(inDays: 4))),
            ("Add a cron schedule", "round", try? .cron(CronExpression("0 18 * * 5"))),
        ]
        return schedules.compactMap { label, name, schedule in
            schedule.map { (label, WindowDefinition(name: name, schedule: $0, timeZone: timeZone)) }
        }
    }

    private func window(_ window: inout WindowDefinition, isStored: Bool) {
        var (name, zone, schedule, snapshots) = (window.name, window.timeZone, window.schedule, window.snapshotsKept)
        var grace = Int(window.grace.components.seconds)
        form.locked(if: isStored) {
            form.input("name", "Name", &name, .plain)
            form.input("timezone", "Time zone", &zone, .plain, hint: "UTC, or a name like Europe/Oslo.")
        }
        form.input("grace_seconds", "Grace period", &grace, .span, hint: "For late scores, such as 10m.")
        switch schedule {
        case .allTime: break
        case .every(let old): schedule = .every(cycle(old, snapshots: &snapshots, isStored: isStored))
        case .cron(var expression):
            form.locked(if: isStored) {
                form.input("cron", "Cron expression", &expression, .cron, hint: "Minute, hour, day, month, weekday.")
            }
            schedule = .cron(expression)
        case .fixed(var from, var until):
            let time = FieldFormat.time(in: TimeZoneRules(id: zone) ?? .utc)
            form.input("from", "Start", &from, time, hint: "Can move until there is a score.")
            form.input("until", "End", &until, time, hint: "Both are in the window’s time zone.")
            schedule = .fixed(from: from, until: until)
        }
        window = WindowDefinition(
            name: name, schedule: schedule, timeZone: zone, grace: .seconds(grace), keepingSnapshots: snapshots)
    }

    private func cycle(_ old: CalendarCycle, snapshots: inout Int?, isStored: Bool) -> CalendarCycle {
        var (period, count, anchor, time) = (old.period, old.count, old.anchor, old.time)
        var (weekday, day, month) = (old.weekday, old.day, old.month)
        form.locked(if: isStored) {
            let periods = CalendarCycle.Period.allCases.map { ($0.rawValue, $0, $0.rawValue) }
            form.select("every", "Resets every", &period, periods)
            form.input("at", "Time of day", &time, .timeOfDay)
            let weekdays = Weekday.allCases.map { ("\($0)", $0, Words.name($0)) }
            form.select("weekday", "Weeks start on", &weekday, weekdays)
        }
        form.more("Longer seasons and snapshots") {
            form.locked(if: isStored) {
                form.input("count", "Periods per season", &count, .count, hint: "For quarters: 3 months.")
                form.input("anchor", "Counted from", &anchor, FieldFormat.date.optional)
                form.input("day", "Months start on day", &day, .count)
                form.input("month", "Years start in month", &month, .count)
            }
            form.locked(if: isStored && snapshots == nil) {
                limit(
                    "snapshots", "Snapshots to keep", &snapshots,
                    hint: "Copies the all-time ranking instead of starting over.")
            }
        }
        return CalendarCycle(period, count: count, anchor: anchor, at: time, weekday: weekday, day: day, month: month)
    }
}
