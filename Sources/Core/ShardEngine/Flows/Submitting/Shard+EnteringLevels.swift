import Leaderboards
import RankTrees
import ShardModel

// A score enters its levels after their leaderboard.

extension Shard {
    /// Enters a run into its levels, after the whole leaderboard has accepted it.
    ///
    /// Precondition: `requireLevels` didn't throw.
    func submitToLevels(
        _ operation: SubmissionOperation, of whole: Leaderboard, addingTo overall: inout SubmissionOutcome,
        into record: inout RecordBuilder
    ) throws(Refusal) {
        var outcome = SubmissionOutcome(status: .unchanged)
        for level in whole.levels(of: operation.attributes) {
            let leaderboard = try resident(level, of: whole, into: &record)
            record.work += RecordBuilder.Work.score(inLevelWithWindows: whole.definition.windows.count)
            try takeDueSnapshots(of: leaderboard, into: &record)
            matchSeasons(of: leaderboard, to: whole, at: operation.at, into: &record)
            var copy = operation
            copy.leaderboard = leaderboard.number
            copy.version = leaderboard.definition.version
            copy.attributes = UnsafeRawBufferPointer(start: nil, count: 0)
            copy.requestKey = UnsafeRawBufferPointer(start: nil, count: 0)
            copy.hasLevelEvents = true
            // First, so that the outcome and its events know that the player is hidden.
            if let member = whole.members.table.find(operation.user), whole.members.isHiddenHere(member) {
                copyMarks(whole.members.localMarks(of: member), of: operation.user, to: leaderboard, into: &record)
            }
            try enter(copy, into: leaderboard, outcome: &outcome, &record)
            if outcome.changesLead { announceLeaders(after: outcome, of: copy.user, in: leaderboard, &record) }
            // A level lacks the closed seasons in which it had no run.
            if outcome.windows.count < overall.windows.count {
                let own = outcome.windows
                outcome.windows = overall.windows.compactMap { season in
                    own.first { $0.window == season.window } ?? (season.isLate ? season : nil)
                }
            }
            overall.levels.append(LevelOutcome(dimension: level.dimension, value: level.value, outcome: outcome))
        }
    }

    /// Refuses a run that would make too many levels, or that a level can't take.
    func requireLevels(for operation: SubmissionOperation, of whole: Leaderboard) throws(Refusal) {
        for level in whole.levels(of: operation.attributes) {
            if let number = number(of: level, in: whole) {
                do { try residentLeaderboard(number).check(operation) } catch { throw .score(error) }
                continue
            }
            // Its level would pass for a scratch key, and be placed apart from the whole.
            if level.value.utf8.reversed().starts(with: LeaderboardKey.valueStoreID.utf8.reversed()) {
                throw .invalid(
                    "dimensions.\(level.dimension)", "invalid_value", "The value ends with reserved characters.")
            }
            // A Redis client has created a plain set with the level's key.
            if numbers[level.key] != nil { throw .leaderboardExists }
            try requireRoom(toCreate: level, of: whole)
        }
    }

    /// - Parameter others: the other levels that the command creates
    func requireRoom(toCreate level: LevelKey, of whole: Leaderboard, besides others: [LevelKey] = [])
        throws(Refusal)
    {
        let count = whole.levelCount(besides: level)
        if count + others.count(where: { $0.dimension == level.dimension }) >= settings.levelCountMax {
            if dimensionValues.mayFreeLevels(of: whole) { throw .objection(.busy) }
            throw .limitReached(what: "values of dimension \(level.dimension)", limit: settings.levelCountMax)
        }
        try requireRoomForLeaderboard(in: whole.key.project, besides: others.count)
    }

    /// The leaderboard of a level. Creates it if necessary, and updates its windows to those of the whole.
    private func resident(
        _ level: LevelKey, of whole: Leaderboard, into record: inout RecordBuilder
    ) throws(Refusal) -> Leaderboard {
        guard let number = numbers[level.key] else {
            record.work += RecordBuilder.Work.newLevel
            return define(level.key, whole.definition.definitionOfLevel(version: 1), seed: whole.seed, into: &record)
        }
        let leaderboard = residentLeaderboard(number)
        let current = leaderboard.definition
        let wanted = whole.definition.definitionOfLevel(version: current.version)
        if current == wanted { return leaderboard }
        // An operation can't change a window. If one was replaced by another with the same name, the old one is removed
        // first.
        if (try? checkUnchanged(current, wanted)) == nil {
            var withoutWindows = wanted
            withoutWindows.windows = []
            redefine(leaderboard, withoutWindows, into: &record)
        }
        redefine(leaderboard, wanted, into: &record)
        return leaderboard
    }

    /// Opens or closes the level's seasons at `instant`, so that they match those of the whole.
    func matchSeasons(
        of level: Leaderboard, to whole: Leaderboard, at instant: Timestamp, onlySnapshots: Bool = false,
        into record: inout RecordBuilder
    ) {
        if !level.isOrderedByTime { orderByTime(level, into: &record) }
        for window in whole.definition.windows where !onlySnapshots || level.showsAllTime(window.name) {
            // A run counts for the next snapshot, whatever its date.
            let instant = window.snapshotsKept == nil ? instant : whole.time(at: record.time)
            guard let index = whole.index(ofSeasonAt: instant, window: window.name) else { continue }
            let slot = whole.seasons[index]
            let own = level.index(ofSeasonAt: instant, window: window.name).map { level.seasons[$0] }
            if slot.isClosed {
                // The level was on disk when the whole was sealed.
                if let own, !own.isClosed { close(own, of: level, into: &record) }
            } else if own == nil {
                let operation = OpenSeasonOperation(
                    leaderboard: level.number, window: window.name, season: slot.season.id, start: slot.season.start,
                    end: slot.season.end ?? .never, closesAt: slot.closesAt)
                record.work += RecordBuilder.Work.newSeason
                apply(log(operation, into: &record))
                dimensionValues.startCounting(in: level, into: &record)
            }
        }
    }
}
