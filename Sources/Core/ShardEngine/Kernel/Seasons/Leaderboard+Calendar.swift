import Leaderboards
import ShardModel

// Which season an instant belongs to, and when it closes.

extension Leaderboard {
    /// The season of a window at an instant, whether it had scores or not.
    func season(of window: WindowDefinition, at instant: Timestamp) -> Season? {
        if let index = index(ofSeasonAt: instant, window: window.name) { return seasons[index].season }
        return unopenedSeason(of: window, storedAs: window.name, at: instant).map {
            Components.named($0, of: window, in: self)
        }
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
        return last ?? window.latestSeason(at: instant).map { Components.named($0, of: window, in: self) }
    }

    /// Whether an open season got its first score when it was already final.
    func isBackfill(_ slot: SeasonSlot) -> Bool { hasNotes && members.notes[slot.note.backfill] != nil }

    /// When a season closes because its tournament's duration is over. Nil if the window's schedule decides.
    func earlyClosing(of season: Season, window: String) -> Timestamp? {
        form.isTournament && !kind.isLevel ? form.definition.contest.earlyClosing(of: season, window: window) : nil
    }

    /// When an open season is due to close.
    func closing(of slot: SeasonSlot) -> Timestamp {
        guard let early = earlyClosing(of: slot.season, window: slot.window), !Components.isPostponed(slot, of: self)
        else {
            return slot.closesAt
        }
        return min(slot.closesAt, early)
    }
}

extension Contest {
    func earlyClosing(of season: Season, window: String) -> Timestamp? {
        guard let tournament, tournament.closesAfterDuration, tournament.window == window else { return nil }
        return tournament.endOfPlay(in: season)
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

extension Leaderboard {
    func wasSealed(_ name: SeasonName, at time: Timestamp) -> Bool {
        guard let slot = index(ofSeason: name.id, window: name.window).map({ seasons[$0] }) else { return false }
        return slot.isClosed && closing(of: slot) <= time
    }
}
