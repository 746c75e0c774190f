import ControlPlane
import Cryptography
import Events
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy

/// A season's result: the winners of all its rankings.
extension GatewayResponder {
    static let winnerRoutes = [
        Route(
            .get, "/v1/leaderboards/{id}/winners", scope: .read, query: [.window, .season, .user, .limit, .cursor],
            playerView: .chosenByHandler
        ) { try await $0.winners($1, $2, $3) },
        Route(.post, "/v1/leaderboards/{id}/winners/{user}/claim", scope: .write, query: [.window, .season]) {
            try await $0.claimAll($1, $2, $3)
        },
    ]

    private func winners(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (key, user, limit) = (try inquiry.key(match), try query.user(), try query.listLimit())
        var season = BoardSelector(
            window: try query.required(.window), season: query[.season] ?? BoardSelector.previousSeason)
        let list = listName(key, season, query) + "\nwinners\n" + base64URL(user ?? [])
        var start = WinnerPage.Place()
        if let cursor = try query.cursor(in: list) {
            guard case .after(let text) = cursor.place,
                let place = try? WinnerPage.Place.decode(bytes(ofBase64URL: text) ?? [])
            else { throw Problem.foreignCursor }
            (start, season.season) = (place, cursor.season)
        }
        var found = try await service.winners(of: key, season, user: user, from: start, limit: limit)
        // A hidden player is among the provisional winners, but is never promised a prize that they can't claim.
        if found.value.state != .settled, let player = inquiry.caller.userName {
            let own = try await PlayerService(service, player: player)
                .winners(of: key, season, user: user, from: start, limit: limit)
            if own.value.state != .settled { found = own }
        }
        if try await isHidden(user, from: inquiry, in: key) { found.value.winners = [] }
        let page = found.value
        let shown = await nameDirectory.profiles(of: page.winners.map(\.user), in: key.project)
        return answer(at: found.position) {
            $0.member("window", season.window)
            $0.member("season", page.season)
            $0.member("state", page.state.name)
            $0.member("waiting_for", page.wait?.name)
            $0.member("settled_at", page.settlement?.at)
            $0.objects("winners", page.winners) { writer, winner in
                writer.player(winner.user, in: shown)
                writer.members(of: winner)
            }
            let next = page.next.map { Cursor(.after(base64URL($0.encoded)), season: page.season) }
            $0.member("next", next?.encoded(for: list))
        }
    }

    /// A settled result shows as ended until due work has passed over its levels, which is worth waiting for.
    private func finalPrizes(of user: [UInt8], in key: LeaderboardKey, _ season: BoardSelector) async throws
        -> Positioned<WinnerPage>
    {
        for _ in 0..<20 {
            let found = try await service.prizes(of: user, in: key, season)
            guard found.value.state == .ended, found.value.wait == nil else { return found }
            try await clock.sleep(for: .milliseconds(150))
        }
        throw Problem(.unavailable, "The winners of the season's levels are still being determined.", retryAfter: 1)
    }

    /// Each prize is a claim of its own, and all have the request's key. So a retry returns those that it has made,
    /// and makes the rest.
    private func claimAll(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (key, user) = (try inquiry.key(match), try player(inquiry, match))
        let season = try BoardSelector(window: query.required(.window), season: query.seasonID())
        guard let requestKey = try idempotencyKey(inquiry.request.headers).map({ Array($0.utf8) }) else {
            throw Problem(
                .missingField, at: "Idempotency-Key", "Send this header, so that a retry returns the same prizes.")
        }
        try await requireAuthorityOverPrizes()
        let found = try await finalPrizes(of: user, in: key, season)
        switch found.value.state {
        case .running, .ended: throw Problem(Refusal.objection(.seasonNotFinal))
        case .held: throw Problem(Refusal.objection(.claimsHeld))
        case .settled:
            if found.value.winners.count + found.value.withheldCount == 0 {
                throw Problem(Refusal.objection(.noReward))
            }
        }
        var (claimed, heldCount, position) = ([WinnerPage.Winner](), found.value.withheldCount, found.position)
        for var prize in found.value.winners {
            let request = ClaimRequest(
                key, season.selecting(prize.claim.reward.scope), user: user, requestKey: requestKey)
            do throws(ServiceError) {
                let made = try await service.apply(request)
                (prize.claim, position) = (made.value.winners.first?.claim ?? prize.claim, made.position)
                claimed.append(prize)
            } catch {
                switch error {
                case .refused(.objection(.alreadyClaimed)), .refused(.objection(.noReward)): break
                case .refused(.objection(.claimsHeld)): heldCount += 1
                default: throw error
                }
            }
        }
        if claimed.isEmpty { throw Problem(Refusal.objection(heldCount > 0 ? .claimsHeld : .alreadyClaimed)) }
        return answer(at: position) {
            $0.member("season", found.value.season)
            $0.player(user)
            $0.objects("prizes", claimed) { $0.members(of: $1) }
            $0.member("held", heldCount)
        }
    }
}
