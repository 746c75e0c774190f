import ControlPlane
import Events
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy

extension GatewayResponder {
    static let rewardedRanking: [Parameter] = [.window, .season, .ranking, .dimension, .standings]

    static let rewardRoutes = [
        Route(
            .get, "/v1/leaderboards/{id}/rewards", scope: .read, query: rewardedRanking + [.user, .limit, .cursor],
            playerView: .chosenByHandler
        ) { try await $0.rewards($1, $2, $3) },
        Route(.post, "/v1/leaderboards/{id}/rewards/{user}/claim", scope: .write, query: rewardedRanking) {
            try await $0.claim($1, $2, $3)
        },
    ]

    func rewardedBoard(_ query: Query, season: @autoclosure () throws -> String) throws -> BoardSelector {
        let board = try BoardSelector(window: query.required(.window), season: season())
        guard query[.ranking] != nil || query[.dimension] != nil || query[.standings] != nil else { return board }
        let named = try query.board(mayBeClans: true)
        // All cohorts share their rewards.
        let isCohort = query[.ranking] != nil && named.dimension == Tournament.cohortDimension
        return isCohort ? board : board.selecting(named.rewardScope)
    }

    /// Reads which places of which season a request asks for, and the name of the list for its cursors.
    func seasonPage(of key: LeaderboardKey, _ query: Query, named name: String) throws -> (RewardQuestion, list: String)
    {
        var board = try rewardedBoard(query, season: query[.season] ?? BoardSelector.previousSeason)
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
        let shown = await nameDirectory.profiles(of: page.winners.map(\.user), in: key.project)
        return answer(at: found.position) {
            $0.member("season", page.season)
            $0.member("final", page.isFinal)
            $0.objects("winners", page.winners) { writer, winner in
                writer.player(winner.user, in: shown)
                writer.members(of: winner.claim)
            }
            $0.member("next", page.next.map { Cursor(.forward(offset: $0), season: page.season).encoded(for: list) })
        }
    }

    func claim(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let board = try rewardedBoard(query, season: query.seasonID())
        let requestKey = try idempotencyKey(inquiry.request.headers).map { Array($0.utf8) }
        try await requireAuthorityOverPrizes()
        let found = try await service.apply(
            ClaimRequest(inquiry.key(match), board, user: player(inquiry, match), requestKey: requestKey))
        return answer(at: found.position) {
            $0.member("season", found.value.season)
            guard let winner = found.value.winners.first else { return }
            $0.player(winner.user)
            $0.members(of: winner.claim)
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
