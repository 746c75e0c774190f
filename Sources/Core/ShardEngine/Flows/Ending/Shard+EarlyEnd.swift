package import Leaderboards
package import ShardModel

// A season ends when its leaderboard's clock passes its end, which needs no operation. It then takes only late scores,
// until `SeasonClosing` closes it. Three commands move that moment: `endSeason` here, new dates for an event
// (`reschedule`) and a test clock (`setClock`).
//
// After an early end, what is left of the season in the calendar is a season of its own: `2026-W47.2` follows `2026-W47`.
extension Shard {
    /// Ends the running season of a window with this moment, and returns it. It is sealed like any other, after the
    /// window's grace period and the tickets of its runs.
    ///
    /// - Parameter id: the season that is meant; if another one is running, nothing changes
    package func endSeason(
        _ id: String?, of name: String, _ key: LeaderboardKey, into record: inout RecordBuilder
    ) throws(Refusal) -> SeasonDescription {
        let leaderboard = try resident(key, at: record.time)
        guard let window = leaderboard.definition.windows.first(where: { $0.name == name }) else {
            throw .unknownWindow
        }
        if window.snapshotsKept != nil {
            throw .invalid("window", "upgrade", "Snapshots are taken when their time has come.")
        }
        guard let index = leaderboard.index(ofSeasonAt: leaderboard.time(at: record.time), window: name),
            !leaderboard.seasons[index].isClosed, id.map({ $0 == leaderboard.seasons[index].season.id }) ?? true
        else { throw .unknownSeason }
        let slot = leaderboard.seasons[index]
        // Scores of this millisecond are in the season already, so it ends after them.
        let end = leaderboard.time(at: record.time).advanced(by: .milliseconds(1))
        // A repetition within that millisecond gets the same response as a later one.
        if slot.season.end == end { throw .unknownSeason }
        try record.reserve(byteCount(toSetEndOf: slot.name, in: leaderboard, &record))
        let closing = tickets.closing(of: slot, endingAt: end, in: window, of: leaderboard)
        setEnd(end, closingAt: closing, ofSeason: slot.season.id, of: window, in: leaderboard, into: &record)
        return SeasonDescription(
            window: name, season: leaderboard.seasons[index].season, entryCount: slot.board?.visibleCount ?? 0,
            isClosed: false)
    }
}
