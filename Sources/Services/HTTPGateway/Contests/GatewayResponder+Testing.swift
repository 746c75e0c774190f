import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import UseCases

/// Clocks and made-up players, for test projects.
extension GatewayResponder {
    static let testingRoutes = [
        Route(.get, "/v1/leaderboards/{id}/clock", scope: .read) { try await $0.showClock($1, $2, $3) },
        Route(.post, "/v1/leaderboards/{id}/clock", scope: .admin, query: [.to, .seconds, .wait]) {
            try await $0.setClock($1, $2, $3)
        },
        Route(.post, "/v1/leaderboards/{id}/fill", scope: .admin, query: [.players, .seed, .scoreMin, .scoreMax]) {
            try await $0.fill($1, $2, $3)
        },
    ]

    func showClock(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let found = try await service.describe(inquiry.key(match))
        return answer(at: found.position) { $0.member("now", found.value.definition.time(at: clock.now())) }
    }

    func setClock(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        try inquiry.principal.requireTestProject()
        if query[.to] == nil, query[.wait] == nil { _ = try query.required(.seconds) }
        let start = try query.time(.to)
        if let start, !Shard.testTimes.contains(start) {
            throw Problem(invalid: .to, "It must be in the years 1970 to 2099.")
        }
        let seconds = try query.integer(.seconds, in: 0...1_000_000_000) ?? 0
        let wait = try query.integer(.wait, in: 1...60)
        var advice = "The clock is unchanged, so you can repeat the request."
        func change() async throws -> Response {
            // Setting the clock to its own time would still change the leaderboard's version.
            if wait != nil, start == nil, seconds == 0 { return try await showClock(inquiry, match, query) }
            let set = try await actions.setClock(
                of: match.leaderboardID(), to: start, advancedBy: seconds, by: inquiry.principal)
            advice = "The clock is set, so wait again without moving it."
            return answer(at: set.position) { $0.member("now", set.value) }
        }
        guard let wait, let catchUp = configuration.catchUp else { return try await change() }
        do {
            return try await catchUp.wait(for: inquiry.key(match), seconds: wait, after: change)
        } catch let error as NotCaughtUp {
            throw Problem(.notCaughtUp, "The wait ended before \(error.kind.rawValue) had caught up. \(advice)")
        } catch is TooManyWaits {
            let limit = "A project can have \(CatchUp.waitCountMax) waiting requests on a node."
            throw Problem(.overloaded, "\(limit) \(advice)", retryAfter: 1)
        }
    }

    func fill(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        try inquiry.principal.requireTestProject()
        var (filling, bound) = (Filling(), Filling.scoreMax)
        filling.playerCount = try query.integer(.players, in: 1...Filling.countMax) ?? filling.playerCount
        let lowest = try query.integer(.scoreMin, in: -bound...bound) ?? 0
        filling.scores = lowest...(try query.integer(.scoreMax, in: lowest...bound) ?? lowest + 10_000)
        filling.seed = try query.seed() ?? filling.seed
        let filled = try await actions.fill(match.leaderboardID(), with: filling, by: inquiry.principal)
        return answer(at: filled.position) {
            $0.member("players", filled.value.enteredCount)
            $0.member("refused", filling.playerCount - filled.value.enteredCount)
        }
    }
}
