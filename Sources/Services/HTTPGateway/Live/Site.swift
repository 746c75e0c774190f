import Admission
package import ControlPlane
import Formats
import HTTPTypes
package import Leaderboards
package import NIOCore
import NodeCalls
import ShardModel
import Tenancy
import UseCases

/// Pages that everybody may open, made by another service.
package struct Site: Sendable {
    package typealias Ranking = (
        project: ProjectID, key: LeaderboardKey, window: String?, dimension: String?, isReversed: Bool
    )

    /// Nil if there is no such page.
    package var page: @Sendable (_ path: Substring, _ query: Substring) async throws -> Page?
    /// The ranking that a public page shows, by the page's slug.
    package var ranking: @Sendable (_ slug: String) async throws -> Ranking?

    package init(
        page: @escaping @Sendable (_ path: Substring, _ query: Substring) async throws -> Page?,
        ranking: @escaping @Sendable (_ slug: String) async throws -> Ranking?
    ) {
        self.page = page
        self.ranking = ranking
    }

    package struct Page: Sendable {
        package var status: Int
        package var headers: [String: String]
        package var body: ByteBuffer
        /// The same with gzip.
        package var packed: ByteBuffer

        package init(status: Int, headers: [String: String], body: ByteBuffer, packed: ByteBuffer) {
            self.status = status
            self.headers = headers
            self.body = body
            self.packed = packed
        }
    }
}

extension GatewayResponder {
    static let siteRoutes = [
        Route.unauthenticated(.get, "/b/{slug}/live", query: [.limit, .user]) { try await $0.publicLive($1, $2, $3) }
    ]

    /// Nil if there is no page at that path.
    func page(at path: Substring, _ query: Substring, for request: Request) async throws -> Response? {
        guard let page = try await configuration.site?.page(path, query) else { return nil }
        var headers: HTTPFields = [.xContentTypeOptions: "nosniff", .vary: "Accept-Encoding"]
        for (name, value) in page.headers { headers[HTTPField.Name(name)!] = value }
        let isPacked = request.headers.value(of: .acceptEncoding).map(acceptsGzip) ?? false
        if isPacked { headers[.contentEncoding] = "gzip" }
        return Response(
            status: .init(code: page.status), headers: headers, body: .complete(isPacked ? page.packed : page.body))
    }

    /// What a public page follows. The slug is the right to read it.
    func publicLive(_ context: GatewayContext, _ match: Route.Match, _ query: Query) async throws -> Response {
        let slug = String(match[.slug])
        guard let site = configuration.site, let ranking = try await site.ranking(slug) else {
            throw Problem(.notFound, "There is no public leaderboard of this name.")
        }
        let visitor = LiveBoards.Visitor(
            project: ranking.key.project, address: context.client?.limited.description,
            countMax: gatekeeper.streamCountMax(of: ranking.project), user: try query.user(), lastEvent: nil,
            mayStay: {
                do {
                    let present = try await site.ranking(slug)
                    return present?.key == ranking.key && present?.window == ranking.window
                        && present?.dimension == ranking.dimension
                } catch ServiceError.refused {
                    return false
                } catch {
                    // An outage sends nobody away.
                    return true
                }
            })
        let wanted = query.replacing(.window, by: ranking.window.map { [(.window, $0)] } ?? [])
            .replacing(.dimension, by: ranking.dimension.map { [(.dimension, $0)] } ?? [])
            .replacing(.order, by: ranking.isReversed ? [(.order, "desc")] : [])
        return try await watch([try source(ranking.key, wanted, findsHidden: false)], visitor)
    }
}
