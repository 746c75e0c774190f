import Leaderboards
import ShardModel

// Scores that are dated in the past. `docs/decisions/0003` has the rules.
extension Leaderboard {
    /// Limits the time of a score from a player's device. Returns the seasons that it is late for, encoded.
    func limitTime(of operation: inout SubmissionOperation, to earliest: Timestamp, now: Timestamp) -> [UInt8] {
        let claimed = operation.at
        operation.at = max(claimed, earliest)
        if claimed == operation.at, areSeasonsLive(at: claimed, now: now) { return [] }
        let late = lateSeasons(claimed: claimed, granted: operation.at) { isLive($0, of: $1, now: now) }
        return claimed == operation.at ? late : late + Submission.deviceTime(claimed)
    }

    /// The seasons that a score from a player's device is late for, encoded.
    ///
    /// - Parameters:
    ///   - claimed: the time that the device gave
    ///   - granted: the time that the entry gets, which is later if `claimed` exceeds the maximum offline age
    func lateSeasons(
        claimed: Timestamp, granted: Timestamp, takesScores: (Season, WindowDefinition) -> Bool
    ) -> [UInt8] {
        var late: [UInt8] = []
        for window in form.definition.windows where window.snapshotsKept == nil {
            guard let season = season(of: window, at: claimed) ?? season(of: window, at: granted) else { continue }
            let counts = season.contains(claimed) && season.contains(granted) && takesScores(season, window)
            if !counts { late += Submission.lateSeason(season.id, of: window.name) }
        }
        return late
    }

    /// Whether a season is running or in its grace period.
    private func isLive(_ season: Season, of window: WindowDefinition, now: Timestamp) -> Bool {
        guard let index = index(ofSeasonAt: season.start, window: window.name) else {
            return !window.isFinal(season, at: now)
        }
        return now < seasons[index].closesAt && !isClosedToPlayers(seasons[index])
    }

    private func isClosedToPlayers(_ slot: SeasonSlot) -> Bool { isBackfill(slot) || overtime(of: slot) != nil }

    /// Whether every window has an opened, live season at an instant.
    private func areSeasonsLive(at instant: Timestamp, now: Timestamp) -> Bool {
        guard let open = openSeasons(at: instant), open.allSatisfy({ now < seasonSlots.cells[$0].closesAt }) else {
            return false
        }
        if open.checkedNotes == members.notes.content { return true }
        if open.contains(where: { isClosedToPlayers(seasonSlots.cells[$0]) }) { return false }
        members.openSeasons?.checkedNotes = members.notes.content
        return true
    }
}
