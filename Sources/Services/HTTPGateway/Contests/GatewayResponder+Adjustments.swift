import ControlPlane
import Events
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy
import UseCases

/// Bonus and penalty points in the standings.
extension GatewayResponder {
    static let adjustmentRoutes = [
        Route(
            .get, "/v1/leaderboards/{id}/adjustments", scope: .admin, query: [.window, .season, .user, .limit, .cursor]
        ) {
            try await $0.adjustments($1, $2, $3)
        },
        Route(.post, "/v1/leaderboards/{id}/adjustments", scope: .admin, query: [.force]) {
            try await $0.adjust($1, $2, $3)
        },
        Route(.delete, "/v1/leaderboards/{id}/adjustments/{adjustment}", scope: .admin, query: [.force]) {
            guard let id = Adjustment.id($2[.adjustment]) else { throw Problem(Refusal.objection(.unknownAdjustment)) }
            try await $0.actions.removeAdjustment(
                id, isForced: $3.flag(.force), from: $2.leaderboardID(), by: $1.principal)
            return Response(status: .noContent)
        },
    ]

    private func adjustments(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        var (key, season, user) = (try inquiry.key(match), try query.season(), try query.user())
        let list = listName(key, season, query) + "\nadjustments\n" + (query[.user] ?? "")
        let rows = try query.rows(of: list, limit: query.listLimit(), season: &season.season)
        let page = try await service.adjustments(
            of: key, season, user: user, offset: rows.lowerBound, limit: rows.count)
        let next = rows.upperBound < page.total ? Cursor(.forward(offset: rows.upperBound), season: season.season) : nil
        return answer(status: .ok) {
            $0.objects("adjustments", page.adjustments) { $0.members(of: $1) }
            $0.member("total", page.total)
            $0.member("next", next?.encoded(for: list))
        }
    }

    private func adjust(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let key = try inquiry.key(match)
        let (text, points, reason, at) = try ObjectReader.read(await document(of: inquiry)) { reader in
            defer { reader.refuseRest() }
            return (
                reader.requiredText("user") ?? "", reader.required(reader.thousandths("points"), at: "points") ?? 0,
                reader.requiredText("reason") ?? "", reader.time("at", or: .invalidValue)
            )
        }
        guard let named = UserName.decoded(Array(text.utf8)) else {
            throw Problem(.invalidName, at: "user", UserName.unreadable)
        }
        var request = AdjustmentRequest(
            key, user: try await links(inquiry).player(named, on: key.id), points: points, reason: reason, at: at)
        (request.isForced, request.requestKey) = (try query.flag(.force), try idempotencyKey(inquiry.request.headers))
        let added = try await actions.adjust(request, by: inquiry.principal)
        return answer(status: .created) {
            $0.members(of: added.value.adjustment)
            $0.member("position", added.position)
        }
    }
}
