package import Leaderboards
package import ShardModel

// A season can end before its time. What is left of it in the calendar is then a season of its own: `2026-W47.2` follows
// `2026-W47`.
extension Shard {
    /// Ends the running season of a window with this moment, and returns it. It is sealed like any other, after the
    /// window's grace period.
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
        setEnd(end, ofSeason: slot.season.id, of: window, in: leaderboard, into: &record)
        return SeasonDescription(
            window: name, season: leaderboard.seasons[index].season, entryCount: slot.board?.visibleCount ?? 0,
            isClosed: false)
    }

    /// What `setEnd` logs.
    func byteCount(toSetEndOf name: SeasonName, in whole: Leaderboard, _ record: inout RecordBuilder) -> Int {
        let operation = EndSeasonOperation(
            leaderboard: nextNumber, window: name.window, season: name.id, end: .never, closesAt: .never)
        let count = partNumbers(of: whole).count {
            let part = residentLeaderboard($0)
            if part.isResting { return part.seasonSlots.contains { $0.name == name } }
            return part.index(ofSeason: name.id, window: name.window) != nil
        }
        return (1 + count) * record.measure(operation)
    }

    /// Changes the end of an open season, also in the parts and the draft.
    func setEnd(
        _ end: Timestamp, ofSeason id: String, of window: WindowDefinition, in leaderboard: Leaderboard,
        into record: inout RecordBuilder
    ) {
        for number in [leaderboard.number] + partNumbers(of: leaderboard) {
            let board = residentLeaderboard(number)
            guard let index = board.index(ofSeason: id, window: window.name), !board.seasons[index].isClosed else {
                continue
            }
            let operation = EndSeasonOperation(
                leaderboard: number, window: window.name, season: id, end: end,
                closesAt: end.advanced(by: window.grace))
            _ = apply(log(operation, into: &record))
        }
    }

    /// False if there is no such open season.
    func apply(_ operation: EndSeasonOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        guard let index = leaderboard.index(ofSeason: operation.season, window: operation.window),
            !leaderboard.seasons[index].isClosed
        else { return false }
        leaderboard.endSeason(at: index, operation.end, closesAt: operation.closesAt)
        changed(leaderboard)
        leaderboard.enlist()
        return true
    }
}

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
}
