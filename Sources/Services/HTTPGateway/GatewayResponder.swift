import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import Telemetry
import Tenancy
import UseCases

/// Reads a request, calls the node and writes the answer.
///
/// It is called for every request, without a router or middleware in between, which keeps small requests cheap. All errors
/// become problem documents here and nowhere else.
final class GatewayResponder: Sendable {
    let configuration: HTTPConfiguration
    let service: any LeaderboardService
    /// The `Inquiry.audience` from whom anonymous players are concealed.
    let viewer: [UInt8]?
    let gatekeeper: Gatekeeper
    let requestIDs: RequestIDs
    /// The address of the page with a section for each error.
    let errorPage: String
    private let documents: StaticFiles
    let tickets: LiveTickets
    let clock: any NodeClock = SystemClock()
    let shedder: LoadShedder
    private let refusalDelay: RefusalDelay

    init(configuration: HTTPConfiguration, service: any LeaderboardService, gatekeeper: Gatekeeper) {
        self.configuration = configuration
        self.service = service
        viewer = nil
        self.gatekeeper = gatekeeper
        var generator = SystemRandomNumberGenerator()
        requestIDs = RequestIDs(using: &generator)
        documents = StaticFiles(publicURL: configuration.publicURL)
        tickets = LiveTickets(secrets: gatekeeper.signingKeys(for: "live tickets"))
        errorPage = documents.address(of: "errors")
        shedder = LoadShedder()
        refusalDelay = RefusalDelay(configuration.holdingBack, countMax: configuration.heldBackCountMax)
    }

    /// A responder that reads from a player's point of view.
    convenience init(_ other: GatewayResponder, player: [UInt8]) {
        self.init(other, viewer: player, service: PlayerService(other.service, player: player))
    }

    init(_ other: GatewayResponder, viewer: [UInt8], service: (any LeaderboardService)? = nil) {
        self.service = service ?? other.service
        self.viewer = viewer
        configuration = other.configuration
        gatekeeper = other.gatekeeper
        requestIDs = other.requestIDs
        documents = other.documents
        tickets = other.tickets
        errorPage = other.errorPage
        shedder = other.shedder
        refusalDelay = other.refusalDelay
    }

    var actions: LeaderboardActions {
        LeaderboardActions(
            service: service, history: configuration.history, gatekeeper: gatekeeper, audit: configuration.audit,
            publications: configuration.publications, names: configuration.names)
    }

    // MARK: From the request to the answer

    /// Throws only the connection's own errors.
    func respond(to request: Request, _ context: GatewayContext) async throws -> Response {
        let requestID = requestIDs.id(for: request.headers)
        var response: Response
        do {
            response = try await route(request, context, requestID)
        } catch {
            context.ticket?.end(isSuccess: false)
            guard let problem = Problem(answering: error) else { throw error }
            if problem.isAboutAddress { reportUntrustedProxy(context.peer, request.headers) }
            if problem.code == .rateLimited || problem.code == .historyBehind || problem.code == .addressDenied
                || problem.code == .playerBlocked
            {
                await refusalDelay.wait()
            }
            return answer(problem, requestID)
        }
        response.requestID = requestID
        return response
    }

    private func route(_ request: Request, _ context: GatewayContext, _ requestID: String) async throws -> Response {
        guard request.target.utf8.count <= configuration.targetByteCountMax else {
            throw Problem(.pathTooLong, "Path and query take at most \(configuration.targetByteCountMax) bytes.")
        }
        let (path, query) = split(request.target)
        let match: Route.Match
        switch Route.find(request.method, path) {
        case .match(let found): match = found
        case .notFound: return try await publicPage(at: path, query, request, context)
        case .otherMethods(let methods): throw Problem(allowing: methods)
        }
        context.exchange?.note { $0.route = match.route }
        context.watch?.route = match.route
        context.inFlight?.set(route: match.route.label)
        var response: Response
        if let scope = match.route.scope {
            var context = context
            let access = try accessRequest(request, match, scope, query, from: context)
            if scope == .publishable { try await screenRenewal(request, body: &context.body, access) }
            let (caller, figures) = try await admitAndTrack(access, after: context.handover)
            context.inFlight?.identify(caller)
            context.exchange?.note { ($0.project, $0.keyID) = (caller.project.text, caller.key?.text) }
            let inquiry = Inquiry(
                request: request, requestID: requestID, context: context, caller: caller, access: access)
            do {
                response = try await handle(inquiry, match, query)
            } catch {
                if let problem = Problem(answering: error) {
                    caller.note(errors: 1)
                    track(problem, of: caller, from: context.client)
                }
                let code = Problem(answering: error)?.code
                if code == .playerBlocked || (code?.status == 429 && caller.hasShares) {
                    gatekeeper.refund(scope, to: caller)
                }
                throw error
            }
            if let figures { response.headers.append(figures) }
        } else {
            response = try await match.route.respond(self, context, match, Query(query, for: match.route))
        }
        response.isPrivate = true
        return response
    }

    /// The same for everyone. Its headers say how long it may be cached.
    private func publicPage(at path: Substring, _ query: Substring, _ request: Request, _ context: GatewayContext)
        async throws -> Response
    {
        context.inFlight?.set(route: "a public page or document")
        if let document = try documents.answer(to: request, at: path, context.exchange) { return document }
        if let results = await documents.search(at: path, query) { return results }
        let isReading = request.method == .get || request.method == .head
        if isReading, let page = try await page(at: path, query, for: request, from: context.client) { return page }
        if path.hasPrefix("/v1/") {
            throw Problem(
                .notFound,
                "No route has this path. \(documents.address(of: "reference/conventions")) explains how paths are named."
            )
        }
        throw Problem(.notFound, "Paths of the API begin with /v1, and those of the documentation with /docs.")
    }

    private func handle(_ inquiry: Inquiry, _ match: Route.Match, _ text: Substring) async throws -> Response {
        if case .handled(_, _, let result) = inquiry.context.handover { return try result.get() }
        var query = try Query(text, for: match.route)
        if !query.isEmpty {
            try CallerFilter(gatekeeper, inquiry.caller)?.check(query, sparingUser: match.route.scope == .admin)
            if query[.at] != nil { query = try await resolvingTime(query, of: inquiry.key(match)) }
            if query[.atLeast] != nil { query = try await reachingPosition(query, of: inquiry.key(match)) }
        }
        var match = match
        if match.mayNameLogin || query[.user] != nil { try await resolveUser(&match, &query, inquiry) }
        if inquiry.audience != nil, match.route.scope == .read { try await concealUser(&match, &query, inquiry) }
        if query[.ranking] != nil { query = try await resolvingRanking(query, inquiry, match) }
        return try await match.route.handle(reader(for: inquiry, match, query), inquiry, match, query)
    }

    private func split(_ target: String) -> (path: Substring, query: Substring) {
        guard let mark = target.utf8.firstIndex(of: UInt8(ascii: "?")) else { return (target[...], "") }
        return (target[..<mark], target[target.index(after: mark)...])
    }
}

/// An admitted request on its way through the gateway.
struct Inquiry: Sendable {
    let request: Request
    let requestID: String
    /// With the address of the client.
    let context: GatewayContext
    let caller: Caller
    /// For checking the caller again during an upload or a stream.
    let access: AccessRequest

    /// Who will read the response, which decides whether anonymous players are masked in it. It is a player, who sees
    /// only themselves, or the public (empty). Nil for a studio's own server, which sees everybody.
    var audience: [UInt8]? { caller.viewer ?? access.audience }

    /// The project whose leaderboards the request is about.
    var project: String { caller.project.text }
    var principal: Principal { Principal(caller, requestID: requestID) }

    func key(_ match: Route.Match) throws(Problem) -> LeaderboardKey {
        LeaderboardKey(project: project, id: try match.leaderboardID())
    }
}
