import Leaderboards
import ShardModel

// Rankings that are off keep their rows (`RankingsOff`). A level knows only whether all-time is off.
extension Leaderboard {
    /// Every query of a client for ranks calls this first.
    @inline(__always)
    func requireOn(_ selector: BoardSelector) throws(Refusal) {
        if !form.rankingsOff.isEmpty, form.definition.isOff(selector) { throw .objection(.rankingOff) }
    }

    /// The rows that its project doesn't pay for. Their metadata and attachments still count.
    @inline(never)
    func waivedSize(of size: LeaderboardSize) -> LeaderboardSize.Waiver {
        let off = form.rankingsOff
        let count = off.contains(.scores) ? size.entries : off.contains(.allTime) ? allTime.count : 0
        return .init(entries: count, storedBytes: count * rules.entryBytes)
    }
}

extension Shard {
    func matchRankingsOff(of level: Leaderboard, to whole: Leaderboard, into record: inout RecordBuilder) {
        let off = whole.form.rankingsOff.intersection(.allTime)
        if level.form.rankingsOff == off { return }
        var definition = level.definition
        definition.contest.rankingsOff = off
        redefine(level, definition, into: &record)
    }
}

extension SubmissionOutcome {
    /// For the response. The log has the whole outcome.
    @inline(never)
    mutating func removeRanks(in off: RankingsOff) {
        (rank, previousRank) = (nil, nil)
        if off.contains(.scores) { windows.removeAll { !$0.isLate } }
        for index in levels.indices where off.contains(.allTime) {
            (levels[index].outcome.rank, levels[index].outcome.previousRank) = (nil, nil)
        }
    }
}
