import PageParts
import Leaderboards

extension DefinitionFields {
    /// Returns the windows that tournaments and rewards can use.
    func seasons(_ windows: inout [WindowDefinition]) -> References {
        let list = FormBinder.List(
            field: fieldName(.windows), title: "Window", countMax: LeaderboardDefinition.windowCountMax,
            blanks: blankWindows)
        let warning = exists ? " Removing a window hides its past seasons." : ""
        var keys: [String] = []
        let introduction = "Each season starts with an empty ranking. Tournaments and rewards need seasons or an event."
        form.card("Seasons", introduction + warning, isOpen: !exists && windows.isEmpty) {
            keys = form.list(list, &windows) { window(&$0, isStored: exists && $1) }
            return windows.map(\.name)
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
            form.input("timezone", "Time zone", &zone, .plain, hint: "Such as Europe/Oslo.")
        }
        switch schedule {
        case .allTime: break
        case .every(let old): schedule = .every(cycle(old, isStored: isStored))
        case .cron(var expression):
            form.locked(if: isStored) {
                form.input("cron", "Cron expression", &expression, .cron, hint: "Minute, hour, day, month, weekday.")
            }
            schedule = .cron(expression)
        case .fixed(var from, var until):
            let time = FieldFormat.time(in: TimeZoneRules(id: zone) ?? .utc)
            form.input("from", "Start", &from, time, hint: "Can be changed until the first score.")
            form.input("until", "End", &until, time, hint: "Both are in the window’s time zone.")
            schedule = .fixed(from: from, until: until)
        }
        form.more("More options") {
            if case .every(let old) = schedule {
                schedule = .every(length(of: old, isStored: isStored))
                let isFixed = isStored && snapshots == nil
                form.shown(if: !isFixed) {
                    form.locked(if: isFixed) {
                        limit(
                            "snapshots", "Snapshots to keep", &snapshots,
                            hint: "Copies the all-time ranking instead of starting over.")
                    }
                }
            }
            form.conditional {
                form.input("grace_seconds", "Grace period", &grace, .span, hint: "For late scores, such as 10m.")
                return snapshots == nil || grace != 0
            }
        }
        window = WindowDefinition(
            name: name, schedule: schedule, timeZone: zone, grace: .seconds(grace), keepingSnapshots: snapshots)
    }

    private func cycle(_ old: CalendarCycle, isStored: Bool) -> CalendarCycle {
        var (period, time, weekday, day, month) = (old.period, old.time, old.weekday, old.day, old.month)
        let periods = CalendarCycle.Period.allCases.map { ($0.rawValue, $0, $0.rawValue) }
        let weekdays = Weekday.allCases.map { ("\($0)", $0, Words.name($0)) }
        let months = (1...12).map { (String($0), $0, Words.month($0)) }
        form.locked(if: isStored) {
            form.select("every", "Resets every", &period, periods)
            form.shown(if: period == .week) { form.select("weekday", "Weeks start on", &weekday, weekdays) }
            form.shown(if: period == .year) { form.select("month", "Years start in", &month, months) }
            form.shown(if: period == .month || period == .year) { form.input("day", "Day of the month", &day, .count) }
            form.input("at", "Time of day", &time, .timeOfDay)
        }
        return CalendarCycle(
            period, count: old.count, anchor: old.anchor, at: time, weekday: weekday, day: day, month: month)
    }

    private func length(of old: CalendarCycle, isStored: Bool) -> CalendarCycle {
        var (count, anchor) = (old.count, old.anchor)
        form.locked(if: isStored) {
            form.input("count", "Season length in \(old.period.rawValue)s", &count, .count)
            form.shown(if: count > 1) { form.input("anchor", "Counted from", &anchor, FieldFormat.date.optional) }
        }
        return CalendarCycle(
            old.period, count: count, anchor: anchor, at: old.time, weekday: old.weekday, day: old.day, month: old.month
        )
    }
}
