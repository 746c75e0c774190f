import ControlPlane
import Events
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy

extension GatewayResponder {
    static let rewardRoutes = [
        Route(
            .get, "/v1/leaderboards/{id}/rewards", scope: .read, query: [.window, .season, .user, .limit, .cursor],
            playerView: .chosenByHandler
        ) { try await $0.rewards($1, $2, $3) },
        Route(.post, "/v1/leaderboards/{id}/rewards/{user}/claim", scope: .write, query: [.window, .season]) {
            try await $0.claim($1, $2, $3)
        },
    ]

    /// Reads which places of which season a request asks for, and the name of the list for its cursors.
    func seasonPage(of key: LeaderboardKey, _ query: Query, named name: String) throws -> (RewardQuestion, list: String)
    {
        var board = BoardSelector(
            window: try query.required(.window), season: query[.season] ?? BoardSelector.previousSeason)
        let list = listName(key, board, query) + "\n" + name
        var offset = 0
        if let cursor = try query.cursor(in: list) {
            guard case .forward(let place) = cursor.place else { throw Problem.foreignCursor }
            (offset, board.season) = (place, cursor.season)
        }
        let limit = try query.listLimit()
        return (try RewardQuestion(key, board, user: query.user(), offset: offset, limit: limit), list)
    }

    func rewards(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let key = try inquiry.key(match)
        let (question, list) = try seasonPage(of: key, query, named: "rewards")
        var found = try await service.answer(question)
        // A hidden player is among the provisional winners, but is never promised a prize that they can't claim.
        if !found.value.isFinal, let player = inquiry.caller.userName {
            let own = try await PlayerService(service, player: player).answer(question)
            if !own.value.isFinal { found = own }
        }
        if try await isHidden(question.user, from: inquiry, in: key) { found.value.winners = [] }
        let page = found.value
        let names = await nameDirectory.names(of: page.winners.map(\.user), in: key.project)
        return answer(at: found.position) {
            $0.member("season", page.season)
            $0.member("final", page.isFinal)
            $0.objects("winners", page.winners) { $0.members(of: $1, names[$1.user]) }
            $0.member("next", page.next.map { Cursor(.forward(offset: $0), season: page.season).encoded(for: list) })
        }
    }

    func claim(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let board = try BoardSelector(window: query.required(.window), season: query.seasonID())
        let requestKey = try idempotencyKey(inquiry.request.headers).map { Array($0.utf8) }
        let found = try await service.apply(
            ClaimRequest(inquiry.key(match), board, user: player(inquiry, match), requestKey: requestKey))
        return answer(at: found.position) {
            $0.member("season", found.value.season)
            if let winner = found.value.winners.first { $0.members(of: winner) }
        }
    }
}

extension Query {
    /// The season of a request that changes something.
    func seasonID() throws -> String {
        let season = try required(.season)
        if [BoardSelector.currentSeason, BoardSelector.previousSeason].contains(season) {
            throw Problem(invalid: .season, "Give the season's id, so that a retry means the same season.")
        }
        return season
    }
}

extension JSONWriter {
    fileprivate mutating func members(of winner: RewardPage.Winner, _ displayName: String? = nil) {
        player(winner.user, named: displayName)
        members(of: winner.claim)
    }
}
