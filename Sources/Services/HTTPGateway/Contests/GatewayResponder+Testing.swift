import HTTPConventions
import JSON
import Leaderboards
import NodeCalls
import Sharding
import Tenancy

/// Clocks and made-up players, for test projects.
extension GatewayResponder {
    /// `GET /v1/leaderboards/{id}/clock`
    func showClock(_ inquiry: Inquiry, _ match: Route.Match) async throws -> Response {
        let found = try await service.describe(inquiry.key(match))
        return answer(at: found.position) { $0.member("now", found.value.definition.time(at: clock.now())) }
    }

    /// `POST /v1/leaderboards/{id}/clock`
    func setClock(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        try requireTestProject(inquiry)
        if query[.to] == nil { _ = try query.required(.seconds) }
        let start = try query.time(.to)
        if let start, !Shard.testTimes.contains(start) {
            throw Problem(.invalidParameter, at: "to", "It must be in the years 1970 to 2099.")
        }
        let seconds = try query.integer(.seconds, in: 0...1_000_000_000) ?? 0
        let set = try await service.apply(ClockRequest(inquiry.key(match), to: start, advancedBy: seconds))
        return answer(at: set.position) { $0.member("now", Timestamp(milliseconds: Int64(clamping: set.value.number))) }
    }

    /// `POST /v1/leaderboards/{id}/fill`
    func fill(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        try requireTestProject(inquiry)
        var (filling, bound) = (Filling(), Filling.scoreMax)
        filling.playerCount = try query.integer(.players, in: 1...Filling.countMax) ?? filling.playerCount
        let lowest = try query.integer(.scoreMin, in: -bound...bound) ?? 0
        filling.scores = lowest...(try query.integer(.scoreMax, in: lowest...bound) ?? lowest + 10_000)
        filling.seed = try query.integer(.seed, in: 0...Int.max).map(UInt64.init) ?? filling.seed
        let filled = try await filling.run(on: inquiry.key(match), service)
        if filled.value.enteredCount == 0, let refusal = filled.value.refusal { throw Problem(refusal) }
        return answer(at: filled.position) {
            $0.member("players", filled.value.enteredCount)
            $0.member("refused", filling.playerCount - filled.value.enteredCount)
        }
    }

    private func requireTestProject(_ inquiry: Inquiry) throws(Problem) {
        if inquiry.access.caller.isForTests { return }
        throw Problem(.liveProject, "Use a key of a project whose environment is test.")
    }
}
