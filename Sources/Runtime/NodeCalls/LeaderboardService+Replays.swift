package import EventHistories
import Leaderboards
package import ShardModel

extension LeaderboardService {
    /// Returns the draft's status afterwards. Nil if the leaderboard has no draft of this replay.
    package func perform(_ step: DraftRequest.Step, of replay: Replay) async throws(ServiceError) -> DraftStatus? {
        try await apply(DraftRequest(replay.key, id: replay.id, step)).value.status
    }

    /// What an exchange would change. Of very large rankings only the first places are compared.
    ///
    /// Nil unless the draft is ready. The shard knows that before the stored replay does, so `replay` is corrected.
    package func preview(_ replay: inout Replay) async throws(ServiceError) -> DraftPreview? {
        guard replay.progress.stage == .ready, !replay.progress.isExchanging else { return nil }
        replay.progress.stage = .filling
        let first = try await compare(nil, of: replay.key, rowCountMax: DraftComparison.comparedCountMax)
        guard let usual = first.comparison else { return nil }
        var preview = DraftPreview(usual: usual)
        let levels = replay.draft.runDimensions.isEmpty ? DraftLevelPage() : try await changedLevels(of: replay.key)
        preview.unlistedCount = levels.count - levels.rankings.count
        let rankings = first.rankings + levels.rankings
        for ranking in rankings {
            let share = DraftComparison.comparedCountMax / rankings.count
            guard let comparison = try await compare(ranking, of: replay.key, rowCountMax: share).comparison else {
                return nil
            }
            preview.rankings.append((ranking, comparison))
        }
        replay.progress.stage = .ready
        return preview
    }

    /// Forgets a replay with its draft. Throws errors of the service and of the store.
    package func dropReplay(_ replay: Replay, in store: any ReplayStore) async throws {
        try await dropDraft(of: replay, onlyOwn: false)
        try await store.remove(replay)
        // The job may have started it in the meantime.
        if replay.progress.stage == .new { try await dropDraft(of: replay, onlyOwn: true) }
    }

    package func dropDraft(of replay: Replay, onlyOwn: Bool) async throws(ServiceError) {
        let request = DraftRequest(replay.key, id: replay.id, .drop(onlyOwn: onlyOwn))
        _ = try await run(request, ignoring: \.isUnknownLeaderboard)
    }

    private func changedLevels(of key: LeaderboardKey) async throws(ServiceError) -> DraftLevelPage {
        var all = DraftLevelPage()
        repeat {
            let page = try await apply(DraftLevelsQuestion(key: key, offset: all.next)).value
            all.add(page.rankings, of: page.count)
            all.next = page.next
        } while all.next > 0
        return all
    }

    private func compare(_ ranking: DraftRanking?, of key: LeaderboardKey, rowCountMax: Int) async throws(ServiceError)
        -> DraftQuestion.Answer
    {
        var answer = try await apply(DraftQuestion(key: key, ranking: ranking, offset: 0)).value
        while let whole = answer.comparison, whole.count < min(whole.totalBefore, rowCountMax) {
            let next = try await apply(DraftQuestion(key: key, ranking: ranking, offset: whole.count)).value
            guard let part = next.comparison else { return next }
            if part.count == 0 { break }
            answer.comparison?.add(part)
        }
        return answer
    }
}
