import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy
import UseCases

extension GatewayResponder {
    static let tournamentRoutes = [
        Route(.get, "/v1/leaderboards/{id}/tournament", scope: .read, query: [.user], playerView: .chosenByHandler) {
            try await $0.tournament($1, $2, $3)
        },
        Route(.put, "/v1/leaderboards/{id}/tournament/players/{user}", scope: .write, query: [.match]) {
            try await $0.join($1, $2, $3)
        },
        Route(.put, "/v1/leaderboards/{id}/tournament/players/{user}/attempts", scope: .admin, query: [.extra]) {
            try await $0.grantAttempts($1, $2, $3)
        },
    ]

    func tournament(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (key, user) = (try inquiry.key(match), try query.user() ?? inquiry.caller.userName)
        let isHidden = try await isHidden(user, from: inquiry, in: key)
        let request = TournamentRequest(key, user: isHidden ? [] : user ?? [])
        return try await standing(after: request, hasUser: user != nil, viewer: inquiry.caller.userName)
    }

    func join(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        var request = try TournamentRequest(inquiry.key(match), user: player(inquiry, match))
        request.joins = true
        if query[.match] != nil { request.match = try query.attribute(.match) }
        let found = try await service.apply(
            request, accountGeneration: inquiry.caller.accountGeneration,
            sender: inquiry.caller.sender(at: inquiry.context.client))
        return response(found.value, at: found.position, hasUser: true)
    }

    func grantAttempts(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (key, user) = (try inquiry.key(match), try match.userName())
        _ = try query.required(.extra)
        let count = try query.integer(.extra, in: 0...1_000_000) ?? 0
        let found = try await actions.grantAttempts(count, to: user, on: key.id, by: inquiry.principal)
        return response(found.value, at: found.position, hasUser: true)
    }

    private func standing(after request: TournamentRequest, hasUser: Bool, viewer: [UInt8]?) async throws
        -> Response
    {
        let found = try await service.apply(request)
        var standing = found.value
        // Banned players count only for themselves, so another user's count would give a ban away.
        if let viewer, viewer != request.user {
            standing.playerCount = try await service.apply(TournamentRequest(request.key, user: viewer)).value
                .playerCount
        }
        return response(standing, at: found.position, hasUser: hasUser)
    }

    private func response(_ standing: TournamentStanding, at position: LogPosition, hasUser: Bool) -> Response {
        answer(at: position) {
            $0.member("window", standing.window)
            $0.member("season", standing.season)
            $0.member("begin", standing.start)
            $0.member("join_until", standing.endOfJoining)
            $0.member("play_until", standing.endOfPlay)
            $0.member("players", standing.playerCount)
            $0.member("cohorts", standing.cohortCount)
            if !hasUser { return }
            $0.name("me")
            $0.value([
                "joined_at": .optional(standing.joinedAt?.description), "league": .optional(standing.league),
                "cohort": .count(standing.cohort), "attempts_used": .integer(standing.usedAttempts),
                "attempts_left": .count(standing.attemptsLeft),
            ])
        }
    }
}
