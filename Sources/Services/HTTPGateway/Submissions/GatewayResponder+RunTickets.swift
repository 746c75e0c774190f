import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NIOCore
import NodeCalls
import ShardModel
import Tenancy

extension GatewayResponder {
    static let startRunRoute = Route(.post, "/v1/leaderboards/{id}/runs", scope: .write) {
        try await $0.startRun($1, $2, $3)
    }

    /// Reads and resolves the player as a score does, so that the ticket fits that score.
    private func startRun(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let (key, caller) = (try inquiry.key(match), inquiry.caller)
        let body = try await utf8(body(of: inquiry, types: ["application/json"]))
        var batch = SubmissionBatch()
        var start = try body.withUnsafeReadableBytes { bytes throws(JSONError) in
            try SubmissionReader().readStart(bytes, into: &batch)
        }
        start.leaderboard = batch.append(key.id.utf8)
        batch.submissions = [start]
        try await resolveUsers(of: &batch, for: caller)
        start = batch.submissions[0]
        if let denial = caller.denial(of: start, in: batch) { throw Problem(denial) }
        if let problem = CallerFilter(gatekeeper, caller)?.problem(with: start, in: batch) { throw problem }
        if let problem = try await problem(withValuesOf: start, in: batch, by: caller) { throw problem }
        var request = StartRunRequest(
            key, user: Array(batch.text(start.user)), attributes: Array(batch.text(start.attributes)))
        let isCurrent = service.clusterSupports(revision: 4)
        if isCurrent { request.build = batch.terms(of: start).build }
        let ticket = isCurrent ? try await applyForPlayer(request, inquiry) : try await service.apply(request).value
        return answer(json: [
            "ticket": .string(ticket.text), "seed": .string(ticket.seed),
            "expires_at": .string(ticket.expiresAt.description),
        ])
    }
}
