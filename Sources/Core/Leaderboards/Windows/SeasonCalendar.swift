/// A schedule with its time zone: returns the season of an instant, and the next ones.
///
/// The schedule is always valid. If it's recurring, every accepted instant belongs to exactly one season, and each
/// season ends where the next one starts.
package struct SeasonCalendar: Hashable, Sendable {
    package let schedule: WindowSchedule
    package let timeZone: TimeZoneRules

    /// Nil if the schedule has problems.
    package init?(_ schedule: WindowSchedule, in timeZone: TimeZoneRules) {
        guard schedule.problems(at: "").isEmpty else { return nil }
        self.schedule = schedule
        self.timeZone = timeZone
    }

    /// Maximum number of seasons that `upcoming` returns.
    package static let upcomingMax = 100
}

extension SeasonCalendar {
    /// The season that contains `instant`; nil outside a fixed window and outside `Timestamp.accepted`.
    ///
    /// Takes about a microsecond. For many scores, keep the last season and try `Season.contains` first.
    package func season(at instant: Timestamp) -> Season? {
        guard Timestamp.accepted.contains(instant) else { return nil }
        switch schedule {
        case .allTime: return .allTime
        case .fixed:
            return fixedSeason.flatMap { $0.contains(instant) ? $0 : nil }
        case .every(let cycle):
            let interval = cycle.interval(containing: instant, in: timeZone)
            return Season(id: cycle.seasonID(of: interval.step), start: interval.start, end: interval.end)
        case .cron(let expression):
            let interval = expression.interval(containing: instant, in: timeZone)
            return Season(id: minuteID(of: interval.start), start: interval.start, end: interval.end)
        }
    }

    /// The season with this name, if the schedule has it.
    package func season(withID id: String) -> Season? {
        // The name contains the local start time, which determines the only season that can have it.
        let local: CivilTime?
        switch schedule {
        case .allTime: return id == Season.allTime.id ? .allTime : nil
        case .fixed: return fixedSeason.flatMap { $0.id == id ? $0 : nil }
        case .every(let cycle): local = cycle.step(ofSeason: id)
        case .cron: local = localMinute(ofID: id)
        }
        guard let local, let season = season(at: timeZone.timestamp(ofLocal: local)), season.id == id else {
            return nil
        }
        return season
    }

    /// The next resets: up to `count` seasons that start after `instant`, in order, and at most `upcomingMax`.
    package func upcoming(_ count: Int, after instant: Timestamp) -> [Season] {
        var seasons: [Season] = []
        var next = nextStart(after: instant)
        while seasons.count < min(count, Self.upcomingMax), let start = next, let season = season(at: start) {
            seasons.append(season)
            next = nextStart(after: start)
        }
        return seasons
    }

    private func nextStart(after instant: Timestamp) -> Timestamp? {
        switch schedule {
        case .allTime: nil
        case .fixed(let from, _): instant < from ? from : nil
        case .every, .cron: season(at: instant)?.end
        }
    }

    private var fixedSeason: Season? {
        guard case .fixed(let from, let until) = schedule else { return nil }
        return Season(id: minuteID(of: from), start: from, end: until)
    }
}

/// Seasons of cron and fixed windows are named after the local time at their start, such as `2026-11-23T04:00`.
///
/// The name is unique even if an hour occurs twice: a season starts at the first instant that shows its time *or
/// later*, so no other season can start at the same local time.
extension SeasonCalendar {
    private func minuteID(of start: Timestamp) -> String {
        let local = timeZone.local(at: start)
        return "\(local.date)T\(local.timeOfDay)"
    }

    private func localMinute(ofID id: String) -> CivilTime? {
        DigitReader.parse(id) { reader in
            guard let date = reader.date(), reader.skip("T"), let time = reader.timeOfDay() else { return nil }
            return CivilTime(date, at: time)
        }
    }
}
