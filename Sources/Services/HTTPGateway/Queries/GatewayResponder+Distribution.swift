import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel

extension GatewayResponder {
    static let distributionRoutes = [
        Route(.get, "/v1/leaderboards/{id}/distribution", scope: .read, query: Parameter.statistics) {
            try await $0.distribution($1, $2, $3)
        }
    ]

    /// The scores that it takes to be among the best.
    func distribution(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let key = try inquiry.key(match)
        let options = try query.readOptions()
        let found = try await service.distribution(
            key, query.board(), options, isFromOtherEnd: try await isReversed(key, query))
        return answer(headers: options.headers(of: found)) {
            $0.objects("marks", found.value.marks) { writer, mark in
                writer.member("percent", mark.percent)
                writer.member("rank", mark.rank)
                writer.score(mark.score)
            }
            $0.member("total", found.value.total)
            $0.seasonMembers(found.value.season, found.value.nextReset, isOver: isOver(found.value))
            $0.positionMembers(found, options)
        }
    }
}
