import Leaderboards
import ShardModel

/// The season in which something was begun, and how long players have to finish it.
struct PlayedSeason {
    let name: SeasonName
    let start: Timestamp
    let lastInstant: Timestamp
    /// The end of its grace period, or of the tickets that it waits for.
    let closesAt: Timestamp

    /// Nil without a window, or if that has no season at the time.
    init?(of name: String?, at time: Timestamp, in whole: Leaderboard) {
        guard let name, let window = whole.form.definition.windows.first(where: { $0.name == name }),
            let season = whole.season(of: window, at: time), season.contains(time)
        else { return nil }
        let slot = whole.index(ofSeasonAt: time, window: name).map { whole.seasons[$0] }
        (self.name, start) = (SeasonName(window: name, id: season.id), season.start)
        lastInstant = Timestamp(milliseconds: (season.end ?? .never).milliseconds - 1)
        let planned = window.closing(of: season) ?? .never
        if let slot, !slot.isClosed {
            // These stay open, but not for players.
            let isPostponed = whole.isBackfill(slot) || Components.isPostponed(slot, of: whole)
            closesAt = isPostponed ? min(planned, slot.closesAt) : slot.closesAt
        } else {
            closesAt = slot == nil ? planned : time
        }
    }
}
