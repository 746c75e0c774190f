import ControlPlane
import Events
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import UseCases

extension GatewayResponder {
    static let resultRoutes = [
        Route(.get, "/v1/leaderboards/{id}/result", scope: .admin, query: rewardedRanking + [.user, .limit, .cursor]) {
            try await $0.result($1, $2, $3)
        },
        Route(.get, "/v1/leaderboards/{id}/result/erased", scope: .admin, query: rewardedRanking + [.limit, .cursor]) {
            try await $0.erasedPlaces($1, $2, $3)
        },
        Route(.post, "/v1/leaderboards/{id}/result/confirm", scope: .admin, query: [.window, .season]) {
            try await $0.confirmResult($1, $2, $3)
        },
        Route(.post, "/v1/leaderboards/{id}/rewards/{user}/upgrade", scope: .admin, query: rewardedRanking) {
            try await $0.upgradeClaim($1, $2, $3)
        },
    ]

    func result(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (page, list) = try seasonPage(of: inquiry.key(match), query, named: "result")
        let found = try await service.answer(
            ResultQuestion(page.key, page.board, user: page.user, offset: page.offset, limit: page.limit))
        var result = found.value
        if page.board.rewardScope != .leaderboard, let season = result.season {
            // Reviews hold the whole season, whose own ranking may have been on disk.
            let whole = ResultQuestion(
                page.key, BoardSelector(window: page.board.window, season: season), offset: 0, limit: 0)
            result.openReviewCount = try await service.answer(whole).value.openReviewCount
        }
        let users = result.places.map(\.user) + result.hiddenClaims.map(\.user)
        let names = await nameDirectory.profiles(of: users, in: inquiry.project)
        return answer(at: found.position) {
            $0.summary(of: result, window: page.board.window)
            $0.objects("places", result.places) { $0.members(of: $1, names) }
            $0.objects("hidden_claims", result.hiddenClaims) { writer, winner in
                writer.player(winner.user, in: names)
                writer.members(of: winner.claim)
            }
            $0.member(
                "next", result.next.map { Cursor(.forward(offset: $0), season: result.season).encoded(for: list) })
        }
    }

    func erasedPlaces(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (question, list) = try seasonPage(of: inquiry.key(match), query, named: "erased")
        let found = try await service.answer(ErasedPlacesQuestion(question))
        let page = found.value
        return answer(at: found.position) {
            $0.member("season", page.season)
            $0.objects("places", page.places) { writer, place in
                writer.player(place.pseudonym)
                writer.member("kept", place.rank != nil)
                writer.member("rank", json: .count(place.rank))
                writer.score(place.score)
                writer.member("cohort", json: .count(place.cohort))
            }
            $0.member("next", page.next.map { Cursor(.forward(offset: $0), season: page.season).encoded(for: list) })
        }
    }

    func confirmResult(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (window, season) = (try query.required(.window), try query.seasonID())
        let found = try await actions.confirmResult(
            of: season, window: window, on: inquiry.key(match).id, by: inquiry.principal)
        return answer(at: found.position) { $0.summary(of: found.value, window: window) }
    }

    func upgradeClaim(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let board = try rewardedBoard(query, season: query.seasonID())
        let (user, requestKey) = (try match.userName(), try idempotencyKey(inquiry.request.headers))
        let found = try await actions.upgradeClaim(
            of: user, in: board, on: inquiry.key(match).id, requestKey: requestKey.map { Array($0.utf8) },
            by: inquiry.principal)
        return answer(at: found.position) {
            $0.member("season", board.season)
            $0.player(user)
            $0.members(of: found.value)
        }
    }
}

extension JSONWriter {
    mutating func summary(of result: SeasonResult, window: String?) {
        member("window", window)
        member("season", result.season)
        member("state", result.state == .open ? "open" : result.state == .held ? "held" : "settled")
        member("closed_at", result.closedAt)
        member("settled_at", result.settlement?.at)
        member("settled_by", result.settlement?.cause.name)
        member("open_reviews", result.openReviewCount)
        member("players", result.playerCount)
        array("held_seasons", result.heldSeasons) { $0.string($1) }
        let rules: JSONValue = [
            "hold_claims": result.hold.map { word($0, DefinitionWords.claimHolds) } ?? .null,
            "rewards": .array(result.rewards.map(\.json)), "leagues": result.leagues?.json ?? .null,
        ]
        member("rules", json: rules)
    }

    mutating func members(of place: SeasonResult.Place, _ profiles: ShownProfiles) {
        member("rank", place.rank)
        player(place.user, in: profiles)
        score(place.score)
        member("cohort", json: .count(place.cohort))
        member("league", place.league)
        member("next_league", place.nextLeague)
        member("reward", place.reward?.name)
        name("prize")
        if let prize = place.reward?.prize { json(prize) } else { null() }
        name("claimed")
        if let claim = place.claim { object { $0.members(of: claim) } } else { null() }
        member("upgradable", place.isUpgradable)
    }
}
