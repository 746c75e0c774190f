import ControlPlane
import Leaderboards
import NodeCalls
import Tenancy

/// Reads with a player's token, which show no sign of a ban.
extension GatewayResponder {
    /// The responder that has the caller's point of view. New routes with the scope `read` get it by default.
    func reader(for inquiry: Inquiry, _ match: Route.Match, _ query: Query) throws(Problem) -> GatewayResponder {
        guard let player = inquiry.access.caller.userName, match.route.scope == .read else { return self }
        switch match.route {
        // These choose for each question.
        case .live, .liveBoards, .rewards, .tournament: return self
        // The most frequent reads show the player anyway, and keep their fast path.
        case .top: if query[.since] == nil, query[.user] == nil { return self }
        case .rank, .around: if query[.since] == nil, try match.userName() == player { return self }
        default: break
        }
        return GatewayResponder(self, player: player)
    }

    /// Whether a player asks about another user who is hidden, and must get the answer for an unknown one.
    func isHidden(_ user: [UInt8]?, from inquiry: Inquiry, in key: LeaderboardKey) async throws -> Bool {
        guard let player = inquiry.access.caller.userName, let user, user != player else { return false }
        return try await !service.hidden(among: [user], in: key).isEmpty
    }
}
