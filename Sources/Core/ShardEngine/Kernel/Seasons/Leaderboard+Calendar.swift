import Leaderboards
import ShardModel

// Which season an instant belongs to, and when it closes.

extension Leaderboard {
    /// The season of a window at an instant, whether it had scores or not.
    func season(of window: WindowDefinition, at instant: Timestamp) -> Season? {
        if let index = index(ofSeasonAt: instant, window: window.name) { return seasons[index].season }
        return unopenedSeason(of: window, storedAs: window.name, at: instant).map { asJoined($0, of: window) }
    }

    /// An event is named after its local start time, and players may join it before it is stored. It keeps the name under
    /// which they joined if its start or the time zone rules change meanwhile.
    func asJoined(_ season: Season, of window: WindowDefinition) -> Season {
        guard form.isTournament, case .fixed = window.schedule else { return season }
        if let id = members.notes[Note.seasonID(ofEvent: window.name)] {
            return Season(id: String(decoding: id, as: UTF8.self), start: season.start, end: season.end)
        }
        guard let zone = window.calendar?.timeZone, zone != .utc else { return season }
        let start = zone.local(at: season.start).asUTC
        for quarters in [0] + Array(-12...12) {
            let local = CivilTime(start.advanced(by: .seconds(900 * quarters)))
            let id = "\(local.date)T\(local.timeOfDay)"
            if self[SeasonNote(window: window.name, season: id).field] != nil {
                return Season(id: id, start: season.start, end: season.end)
            }
        }
        return season
    }

    /// The season at an instant, or the last one if an event is over.
    func latestSeason(of window: WindowDefinition, at instant: Timestamp) -> Season? {
        if let season = season(of: window, at: instant) { return season }
        let last: Season?
        if let sorted = sortedSeasons(of: window.name) {
            last = sorted.neighbours(of: instant, in: seasonSlots.cells).earlier
        } else {
            let begun = seasons.filter { $0.window == window.name && $0.season.start <= instant }
            last = begun.max { $0.season.start < $1.season.start }?.season
        }
        return last ?? window.latestSeason(at: instant).map { asJoined($0, of: window) }
    }

    /// Whether an open season got its first score when it was already final.
    func isBackfill(_ slot: SeasonSlot) -> Bool { hasNotes && members.notes[slot.note.backfill] != nil }

    /// When a season closes because its tournament's duration is over. Nil if the window's schedule decides.
    func earlyClosing(of season: Season, window: String) -> Timestamp? {
        guard form.isTournament, !kind.isPart, let rules = form.definition.contest.tournament,
            rules.closesAfterDuration,
            rules.window == window
        else { return nil }
        return rules.endOfPlay(in: season)
    }

    /// When an open season is due to close.
    func closing(of slot: SeasonSlot) -> Timestamp {
        guard let early = earlyClosing(of: slot.season, window: slot.window), overtime(of: slot) == nil else {
            return slot.closesAt
        }
        return min(slot.closesAt, early)
    }
}

extension WindowDefinition {
    /// Whether the calendar has a season, or had it until it was ended early.
    func has(_ season: Season) -> Bool {
        guard let planned = self.season(at: season.start), let end = season.end else {
            return self.season(at: season.start) == season
        }
        if planned == season { return true }
        return (planned.id == season.id || season.id.hasPrefix(planned.id + ".")) && end <= planned.end ?? .never
    }

    func isFinal(_ season: Season, at now: Timestamp) -> Bool { closing(of: season) ?? .never <= now }
}
