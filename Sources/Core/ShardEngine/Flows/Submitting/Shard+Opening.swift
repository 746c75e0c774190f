import Leaderboards
import ShardModel

// A season opens with its first score.

extension Shard {
    /// Opens the seasons that a score belongs to, unless the score will be refused.
    func openSeasons(
        for operation: SubmissionOperation, _ leaderboard: Leaderboard, into record: inout RecordBuilder
    ) throws(Refusal) {
        var missing: [(window: WindowDefinition, season: Season)] = []
        let now = leaderboard.time(at: record.time)
        for window in leaderboard.definition.windows where operation.lateSeason(of: window.name) == nil {
            if let season = try seasonToOpen(of: window, at: operation.at, in: leaderboard, now: now) {
                if !operation.hasPassedTrial { try requireRoom(toOpen: season, of: window, in: leaderboard, now: now) }
                missing.append((window, season))
            }
        }
        if missing.isEmpty { return }
        do { try leaderboard.check(operation) } catch { throw .score(error) }
        record.work += missing.count * RecordBuilder.Work.newSeason
        for (window, season) in missing { open(season, of: window, in: leaderboard, into: &record) }
    }

    /// The season of `window` at `at`, if it has to be opened. Late scores for a closed season still count elsewhere;
    /// only older record formats refuse them.
    func seasonToOpen(
        of window: WindowDefinition, at: Timestamp, in leaderboard: Leaderboard, now: Timestamp
    ) throws(Refusal) -> Season? {
        if window.snapshotsKept != nil {
            // Of the past, nothing is known any more, and a very large ranking would take too long to copy.
            guard leaderboard.index(ofSeasonAt: now, window: window.name) == nil,
                leaderboard.allTime.count <= LeaderboardDescription.snapshotEntryCountMax, !leaderboard.exceedsPlan
            else { return nil }
            return leaderboard.season(of: window, at: now)
        }
        if let index = leaderboard.index(ofSeasonAt: at, window: window.name) {
            let slot = leaderboard.seasons[index]
            if slot.isClosed, !leaderboard.isOrderedByTime {
                throw .seasonClosed(window: window.name, season: slot.season.id)
            }
            return nil
        }
        // Outside the dates of a fixed window, and in a season that isn't kept, the score counts only elsewhere.
        guard let season = leaderboard.season(of: window, at: at),
            !leaderboard.isTooOld(season, of: window.name)
        else {
            return nil
        }
        // A dropped season has lost its claims, so it must not get a second result, even if `grace` has grown.
        if let dropped = leaderboard.lastDropped(of: window.name), at < dropped,
            !window.isFinal(season, at: now)
        {
            return nil
        }
        return season
    }

    /// Only backfills are limited, so that they never keep the running season from opening.
    ///
    /// - Parameter others: how many more of the window's seasons the command opens
    func requireRoom(
        toOpen season: Season, of window: WindowDefinition, besides others: Int = 0, in leaderboard: Leaderboard,
        now: Timestamp
    ) throws(Refusal) {
        if window.isFinal(season, at: now),
            leaderboard.openSeasonCount(of: window.name) + others >= settings.openSeasonCountMax
        {
            throw .limitReached(what: "open seasons of a window", limit: settings.openSeasonCountMax)
        }
    }

    func open(
        _ season: Season, of window: WindowDefinition, in leaderboard: Leaderboard, into record: inout RecordBuilder
    ) {
        var closesAt = window.closing(of: season) ?? .never
        let now = leaderboard.time(at: record.time)
        let isFinal = window.isFinal(season, at: now)
        if isFinal { closesAt = now.advanced(by: settings.backfillGrace) }
        let operation = OpenSeasonOperation(
            leaderboard: leaderboard.number, window: window.name, season: season.id, start: season.start,
            end: season.end ?? .never, closesAt: closesAt, isBackfill: isFinal && !leaderboard.kind.isLevel)
        let name = SeasonName(window: window.name, id: season.id).encoded
        let outer = setCause(EventCause(.opening, in: leaderboard, number: closesAt.milliseconds, name: name), &record)
        apply(log(operation, into: &record))
        setCause(outer, &record)
        dimensionValues.startCounting(in: leaderboard, into: &record)
        groups.lockGroups(afterOpening: season, of: window.name, in: leaderboard, into: &record)
    }

    func apply(_ operation: OpenSeasonOperation) {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        leaderboard.openSeason(operation)
        largeSnapshots.watch(leaderboard)
        if operation.isBackfill {
            let key = SeasonNote(window: operation.window, season: operation.season).backfill
            leaderboard.changeNotes { $0[key] = [] }
        }
        changed(leaderboard)
    }
}
