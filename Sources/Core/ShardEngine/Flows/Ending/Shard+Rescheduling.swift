import Leaderboards
import ShardModel

/// An event, which is a window with fixed dates, before and after a change of these dates.
struct MovedEvent {
    let old: (window: WindowDefinition, season: Season)
    let new: (window: WindowDefinition, season: Season)

    var name: String { new.window.name }
}

extension LeaderboardDefinition {
    func eventsMoved(by definition: LeaderboardDefinition) -> [MovedEvent] {
        definition.windows.compactMap { new in
            guard let old = windows.first(where: { $0.name == new.name }), old.schedule != new.schedule,
                case .fixed(let oldStart, _) = old.schedule, case .fixed(let newStart, _) = new.schedule,
                let before = old.season(at: oldStart), let after = new.season(at: newStart)
            else { return nil }
            return MovedEvent(old: (old, before), new: (new, after))
        }
    }
}

extension Shard {
    /// Throws if the new dates would reopen a final season, or could leave out one of its scores.
    func checkDates(of event: MovedEvent, in leaderboard: Leaderboard, at time: Timestamp) throws(Refusal) {
        let (field, now, end) = ("windows.\(event.name)", leaderboard.time(at: time), event.new.season.end ?? .never)
        let isFinal = event.old.window.isFinal(event.old.season, at: now)
        for slot in leaderboard.seasons where slot.window == event.name {
            let isOver = isFinal || slot.isClosed || slot.closesAt <= now || slot.season.end != event.old.season.end
            if isOver || slot.season.start != event.new.season.start { throw .immutable(field: field) }
            // Scores may be dated a little ahead.
            if end < slot.season.end ?? .never, end <= now.advanced(by: settings.futureTolerance) {
                throw .invalid(
                    field, "range", "An earlier end must be more than five minutes away. End the season instead.")
            }
        }
        if isFinal { throw .invalid(field, "immutable_field", "The event is over, so its dates are final.") }
        if end <= now { throw .invalid(field, "range", "The new end must be in the future.") }
        // Undoing the replay of an older version would bring the old dates back.
        if levelNumber(leaderboard.key.draft) != nil {
            throw .invalid(field, "immutable_field", "Discard the re-ranking before you move an event.")
        }
    }

    /// A removed event keeps its season, so one that returns with a later end would look open and take no scores.
    func checkEvents(addedBy new: LeaderboardDefinition, to leaderboard: Leaderboard, at time: Timestamp)
        throws(Refusal)
    {
        for window in new.windows where !leaderboard.form.windowNames.contains(window.name) {
            guard case .fixed(let start, _) = window.schedule, let end = window.season(at: start)?.end,
                let stored = leaderboard.seasons.last(where: { $0.window == window.name })?.season.end,
                end > max(stored, leaderboard.time(at: time))
            else { continue }
            let message = "The removed event of this name takes no scores after \(stored). Use that end or a new name."
            throw .invalid("windows.\(window.name)", "immutable_field", message)
        }
    }

    /// Gives the open season its new end. Seats refer to the season's id, so it stays once somebody has joined.
    func reschedule(_ event: MovedEvent, in leaderboard: Leaderboard, into record: inout RecordBuilder) {
        let id = leaderboard.asJoined(event.old.season, of: event.old.window).id
        if id != event.new.season.id, leaderboard[SeasonNote(window: event.name, season: id).field] != nil {
            setNote(Note.seasonID(ofEvent: event.name), Array(id.utf8), in: leaderboard, &record)
        }
        if let slot = leaderboard.seasons.first(where: { $0.window == event.name }), let end = event.new.season.end {
            let closing = tickets.closing(of: slot, endingAt: end, in: event.new.window, of: leaderboard)
            setEnd(
                end, closingAt: closing, ofSeason: slot.season.id, of: event.new.window, in: leaderboard, into: &record)
        }
    }
}
