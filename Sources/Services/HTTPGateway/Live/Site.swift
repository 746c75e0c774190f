import Admission
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy
import UseCases

extension GatewayResponder {
    static let siteRoutes = [
        Route.unauthenticated(.get, "/b/{slug}/live", query: [.limit, .user, .ranking, .level]) {
            try await $0.publicLive($1, $2, $3)
        }
    ]

    /// Nil if there is no page at that path.
    func page(at path: Substring, _ query: Substring, for request: Request, from address: IPAddress?) async throws
        -> Response?
    {
        guard let site = configuration.site else { return nil }
        let visitor = SiteVisitor(from: address, gatekeeper)
        do {
            let page = try await visiting { try await site.page(at: path, query: query, for: visitor) }
            return page.map { response(with: $0, to: request) }
        } catch {
            guard request.headers.value(of: .accept)?.hasPrefix("text/html") == true,
                let problem = Problem(answering: error)
            else { throw error }
            var page = site.unavailablePage(query: query)
            page.status = problem.code.status
            var waiting = response(with: page, to: request)
            waiting.headers[.retryAfter] = problem.retryAfter.map { String($0) }
            return waiting
        }
    }

    private func response(with page: SitePage, to request: Request) -> Response {
        var headers: HTTPFields = [.xContentTypeOptions: "nosniff", .vary: "Accept-Encoding"]
        headers[.contentType] = page.type
        headers[.cacheControl] = page.cacheControl
        headers[.contentSecurityPolicy] = page.securityPolicy
        let isPacked = request.headers.value(of: .acceptEncoding).map(acceptsGzip) ?? false
        if isPacked { headers[.contentEncoding] = "gzip" }
        return Response(
            status: .init(code: page.status), headers: headers, body: .complete(isPacked ? page.gzipped : page.body))
    }

    /// What a public page follows. The slug is the right to read it.
    func publicLive(_ context: GatewayContext, _ match: Route.Match, _ query: Query) async throws -> Response {
        let slug = String(match[.slug])
        if let project = configuration.site?.project(of: slug) {
            try await visiting {
                try gatekeeper.admitVisit(to: project, from: context.client)
                try gatekeeper.admitRendering(units: 1, in: project, for: context.client)
            }
        }
        let (choice, asked) = (query[.ranking] ?? query[.level], try query.user())
        guard let site = configuration.site, let ranking = try await site.ranking(of: slug, choice, for: asked) else {
            throw Problem(.notFound, "There is no public leaderboard of this name.")
        }
        var user = asked
        if let id = user {
            user = try await PlayerLinks(service, project: ranking.key.project)
                .player(id, on: ranking.key.id, reading: ReadOptions(ageMax: .seconds(1)))
        }
        var visitor = LiveBoards.Visitor(
            project: ranking.key.project, address: context.client?.limited.description,
            countMax: gatekeeper.streamCountMax(of: ranking.project), user: user, lastEvent: nil,
            mayStay: { [gatekeeper, address = context.client] in
                do {
                    try gatekeeper.screenVisitor(to: ranking.project, from: address)
                    let present = try await site.ranking(of: slug, choice, for: asked)
                    return present?.key == ranking.key && present?.board == ranking.board
                } catch ServiceError.refused {
                    return false
                } catch {
                    // An outage sends nobody away.
                    return !(error is VisitRefusal)
                }
            })
        visitor.hasShare = gatekeeper.sharesStreams(of: ranking.project)
        visitor.site = context.client?.site.description
        let board = ranking.board
        let wanted = query.replacing(.window, by: board.window.map { [(.window, $0)] } ?? [])
            .replacing(.ranking, by: board.dimension == nil ? [] : [(.ranking, board.rankingName.text)])
            .replacing(.order, by: ranking.isReversed ? [(.order, "desc")] : [])
        let reader = GatewayResponder(self, viewer: [])
        return try await watch([try reader.source(ranking.key, wanted, findsHidden: false)], visitor)
    }
}
