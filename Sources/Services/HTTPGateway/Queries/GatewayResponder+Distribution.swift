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
        var writer = JSONWriter(capacity: 64 * found.value.marks.count + 256)
        writer.object {
            $0.name("marks")
            $0.array(found.value.marks) { writer, mark in
                writer.object {
                    $0.member("percent", mark.percent)
                    $0.member("rank", mark.rank)
                    $0.score(mark.score)
                }
            }
            $0.member("total", found.value.total)
            $0.seasonMembers(found.value.season, found.value.nextReset, isOver: isOver(found.value))
            $0.positionMembers(found, options)
        }
        return answer(writer, headers: options.headers(of: found))
    }
}
