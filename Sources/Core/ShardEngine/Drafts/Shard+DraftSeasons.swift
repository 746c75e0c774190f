import Leaderboards
import ShardModel

// A replay keeps each score in the season that it counted in, and out of those that it was late for.
extension Shard {
    /// A draft takes the seasons of an unchanged window from its leaderboard, if they fit beside its own: the time zone rules may
    /// have changed since they began, or they were ended early.
    func seasonForScore(of window: WindowDefinition, at time: Timestamp, in leaderboard: Leaderboard) -> Season? {
        guard leaderboard.isDraft, leaderboard.index(ofSeasonAt: time, window: window.name) == nil,
            let number = numbers[leaderboard.key.drafted], case .resident(let original)? = leaderboards[number],
            let same = original.definition.windows.first(where: { $0.name == window.name }),
            same.schedule == window.schedule, same.timeZone == window.timeZone,
            let season = original.season(of: window, at: time),
            !leaderboard.seasons.contains(where: { $0.window == window.name && $0.season.collides(with: season) })
        else { return leaderboard.season(of: window, at: time) }
        return season
    }

    /// The seasons that a replayed score is late for, encoded. A draft may have seasons that the score never met.
    func lateSeasons(ofReplayed operation: SubmissionOperation, in draft: Leaderboard) -> [UInt8] {
        var late: [UInt8] = []
        for window in draft.definition.windows {
            guard let id = operation.lateSeason(of: window.name),
                seasonForScore(of: window, at: operation.at, in: draft)?.id == id
            else { continue }
            late += Submission.lateSeason(id, of: window.name)
        }
        guard let claimed = operation.deviceTime else { return late }
        return late + draft.lateSeasons(claimed: claimed, granted: operation.at) { _, _ in true }
    }
}

extension Season {
    fileprivate func collides(with other: Season) -> Bool {
        id == other.id || contains(other.start) || other.contains(start)
    }
}
