import Leaderboards
import NodeCalls
import Sharding

extension Visit {
    /// A part of a ranking. Nil if the service refuses it: the leaderboard was deleted in the meantime, or doesn't have
    /// the player.
    func page(_ id: String, _ board: BoardSelector, _ request: PageRequest) async throws -> Page? {
        do throws(ServiceError) {
            return try await service.page(key(id), board, request, ReadOptions()).value
        } catch {
            guard case .refused = error else { throw error }
            return nil
        }
    }

    /// The same in the order that the dashboard shows: a plain sorted set begins with its highest score.
    func page(
        of description: LeaderboardDescription, _ board: BoardSelector, _ request: PageRequest
    ) async throws -> Page? {
        try await service.shownPage(of: description, board, request, ReadOptions())
    }
}
