package import Feeds
package import Leaderboards
package import ShardModel

extension LeaderboardService {
    /// What a draft would change. Of a very large ranking only the first places are compared.
    package func compareDraft(of key: LeaderboardKey) async throws(ServiceError) -> DraftComparison {
        var whole = try await apply(DraftQuestion(key, from: 0)).value
        while whole.count < min(whole.totalBefore, DraftComparison.comparedCountMax) {
            let next = try await apply(DraftQuestion(key, from: whole.count)).value
            if next.count == 0 { break }
            whole.add(next)
        }
        return whole
    }

    /// Forgets a replay with its draft. Throws errors of the service and of the store.
    package func dropReplay(_ replay: Replay, in store: any ReplayStore) async throws {
        do throws(ServiceError) { _ = try await apply(DraftRequest(replay.key, .drop)) } catch {
            guard error == .refused(.unknownLeaderboard) else { throw error }
        }
        try await store.remove(replay)
    }
}
