package import Leaderboards
package import ShardModel

extension Shard {
    /// Compares a part of a ranking with that of the draft. If the draft doesn't have the window, the all-time rankings
    /// are compared.
    package func compareDraft(
        of key: LeaderboardKey, from offset: Int, now: Timestamp
    ) throws(Refusal) -> DraftComparison {
        let leaderboard = try resident(key, at: max(now, time))
        guard let number = numbers[key.draft] else { throw .unknownLeaderboard }
        let draft = residentLeaderboard(number)
        let usual = leaderboard.definition.usualBoard
        let board = usual == draft.definition.usualBoard ? usual : BoardSelector()
        let request = PageRequest.from(offset: offset, limit: DraftComparison.rowCountMax)
        let rows = try page(key, board, request, metadata: false, now: now)
        let found = try entries(draft.key, board, users: rows.entries.map(\.user), metadata: false, now: now)
        var moves: [DraftComparison.Move] = []
        for (before, after) in zip(rows.entries, found.entries) where before.rank != after?.rank {
            moves.append(DraftComparison.Move(user: before.user, before: before.rank, after: after?.rank))
        }
        var comparison = DraftComparison(
            count: rows.entries.count, movedCount: moves.count,
            moves: Array(moves.sorted { $0.distance > $1.distance }.prefix(DraftComparison.moveCountMax)),
            totalBefore: rows.total, totalAfter: found.total,
            isSame: leaderboard.allTime.content == draft.allTime.content)
        if offset == 0 {
            comparison.firstBefore = Array(rows.entries.prefix(DraftComparison.firstCount))
            let first = PageRequest.from(offset: 0, limit: DraftComparison.firstCount)
            comparison.firstAfter = try page(draft.key, board, first, metadata: false, now: now).entries
        }
        return comparison
    }
}
