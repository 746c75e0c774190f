import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import Logging
import NIOCore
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
    let gatekeeper: Gatekeeper
    let requestIDs: RequestIDs
    /// The address of the page with a section for each error.
    let errorPage: String
    private let documents: StaticFiles
    let tickets: LiveTickets
    let clock: any NodeClock = SystemClock()
    private let refusalDelay: RefusalDelay

    init(configuration: HTTPConfiguration, service: any LeaderboardService, gatekeeper: Gatekeeper) {
        self.configuration = configuration
        self.service = service
        self.gatekeeper = gatekeeper
        var generator = SystemRandomNumberGenerator()
        requestIDs = RequestIDs(using: &generator)
        documents = StaticFiles(publicURL: configuration.publicURL)
        tickets = LiveTickets(secret: gatekeeper.secret(for: "live tickets"))
        errorPage = documents.address(of: "errors")
        refusalDelay = RefusalDelay(configuration.holdingBack, countMax: configuration.heldBackCountMax)
    }

    /// A responder that reads from a player's point of view.
    init(_ other: GatewayResponder, player: [UInt8]) {
        service = PlayerService(other.service, player: player)
        configuration = other.configuration
        gatekeeper = other.gatekeeper
        requestIDs = other.requestIDs
        documents = other.documents
        tickets = other.tickets
        errorPage = other.errorPage
        refusalDelay = other.refusalDelay
    }

    var actions: LeaderboardActions {
        LeaderboardActions(
            service: service, history: configuration.history, gatekeeper: gatekeeper, audit: configuration.audit,
            publications: configuration.publications, names: configuration.names)
    }

    // MARK: From the request to the answer

    func begin(_ request: Request, _ context: GatewayContext, _ receiver: @escaping Progress.Receiver) {
        let requestID = requestIDs.id(for: request.headers)
        do {
            guard request.target.utf8.count <= configuration.targetByteCountMax else {
                throw Problem(.pathTooLong, "Path and query take at most \(configuration.targetByteCountMax) bytes.")
            }
            let (path, query) = split(request.target)
            switch Route.find(request.method, path) {
            case .match(let match):
                context.exchange?.note { $0.route = match.route }
                context.watch?.route = match.route
                context.inFlight?.set(route: match.route.label)
                guard let scope = match.route.scope else { return begin(match, query, context, requestID, receiver) }
                try begin(request, context, requestID, match, scope, query, receiver)
            case .notFound:
                context.inFlight?.set(route: "a public page or document")
                // The same for everyone. Its headers say how long it may be cached.
                if var document = try documents.answer(to: request, at: path, context.exchange) {
                    document.requestID = requestID
                    return receiver(.answered(document))
                }
                receiver(.unfinished { try await self.page(at: path, query, request, requestID) })
            case .otherMethods(let methods): throw Problem(allowing: methods)
            }
        } catch {
            receiver(refusal(error, requestID))
        }
    }

    private func page(
        at path: Substring, _ query: Substring, _ request: Request, _ requestID: String
    ) async throws -> Response {
        do {
            if var results = await documents.search(at: path, query) {
                results.requestID = requestID
                return results
            }
            let isReading = request.method == .get || request.method == .head
            guard isReading, var page = try await page(at: path, query, for: request) else {
                throw Problem(
                    .notFound, "Paths of the API begin with /v1, and those of the documentation with /docs.")
            }
            page.requestID = requestID
            return page
        } catch {
            return try await refusal(error, requestID).end()
        }
    }

    /// A request that needs a key.
    private func begin(
        _ request: Request, _ context: GatewayContext, _ requestID: String, _ match: Route.Match, _ scope: Scopes,
        _ query: Substring, _ receiver: @escaping Progress.Receiver
    ) throws(Problem) {
        let access = try accessRequest(request, match, scope, query, from: context)
        let admitted: @Sendable (Caller, RateFigures?) -> Inquiry = { caller, figures in
            Inquiry(
                request: request, requestID: requestID, context: context,
                access: Access(caller: caller, request: access), figures: figures)
        }
        let verdict: Gatekeeper.Verdict
        switch context.handover {
        case nil: verdict = gatekeeper.judge(access)
        case .judged(let earlier): verdict = earlier
        case .handled(let caller, let figures, _): return answer(admitted(caller, figures), match, query, receiver)
        }
        if case .admitted(let caller, let figures) = verdict,
            let known = gatekeeper.resolved(caller, isReading: scope == .read)
        {
            return answer(admitted(known, figures), match, query, receiver)
        }
        switch verdict {
        case .denied(let denial): throw Problem(denial, of: access)
        case .admitted, .unverified, .deferred:
            receiver(
                .unfinished {
                    let inquiry: Inquiry
                    do {
                        if case .admitted(let caller, let figures) = verdict {
                            let player = try await self.resolve(caller, access)
                            inquiry = admitted(player, figures)
                        } else {
                            let (caller, figures) = try await self.admit(access)
                            inquiry = admitted(caller, figures)
                        }
                    } catch {
                        return try await self.refusal(error, requestID).end()
                    }
                    return try await Progress.answer { self.answer(inquiry, match, query, $0) }
                })
        }
    }

    private func answer(
        _ inquiry: Inquiry, _ match: Route.Match, _ query: Substring, _ receiver: @escaping Progress.Receiver
    ) {
        inquiry.context.inFlight?.identify(inquiry.access.caller)
        if let exchange = inquiry.context.exchange {
            let caller = inquiry.access.caller
            exchange.note { ($0.project, $0.keyID) = (caller.project.text, caller.key?.text) }
        }
        if case .handled(_, _, let progress) = inquiry.context.handover {
            return receiver(completed(progress, inquiry))
        }
        do {
            try begin(inquiry, match, query) { receiver(self.completed($0, inquiry)) }
        } catch {
            receiver(completed(.failed(error), inquiry))
        }
    }

    private func completed(_ progress: Progress, _ inquiry: Inquiry) -> Progress {
        switch progress {
        case .answered(var response):
            if let figures = inquiry.figures { response.headers.append(figures) }
            response.complete(inquiry.requestID)
            return .answered(response)
        case .failed(let error):
            if Problem(answering: error) != nil { inquiry.access.caller.note(errors: 1) }
            return refusal(error, inquiry.requestID)
        case .unfinished(let rest):
            return .unfinished {
                let end: Progress
                do { end = .answered(try await rest()) } catch { end = .failed(error) }
                return try await self.completed(end, inquiry).end()
            }
        }
    }

    /// The answer to an error. Errors that are none of ours are the connection's, which is then closed.
    private func refusal(_ error: any Error, _ requestID: String) -> Progress {
        guard let problem = Problem(answering: error) else { return .failed(error) }
        var response = answer(problem, requestID)
        response.complete(requestID)
        let refusal = response
        guard problem.code == .rateLimited || problem.code == .historyBehind else { return .answered(refusal) }
        return .unfinished {
            await self.refusalDelay.wait()
            return refusal
        }
    }

    /// Requests that need no key: health checks, and what public pages follow.
    private func begin(
        _ match: Route.Match, _ text: Substring, _ context: GatewayContext, _ requestID: String,
        _ receiver: @escaping Progress.Receiver
    ) {
        receiver(
            .unfinished {
                do {
                    let query = try Query(text, for: match.route)
                    var response = try await match.route.respond(self, context, match, query)
                    response.complete(requestID)
                    return response
                } catch {
                    return try await self.refusal(error, requestID).end()
                }
            })
    }

    private func begin(
        _ inquiry: Inquiry, _ match: Route.Match, _ text: Substring, _ receiver: @escaping Progress.Receiver
    ) throws {
        let query = try Query(text, for: match.route)
        if !query.isEmpty { try inspect(query, of: inquiry, sparingUser: match.route.scope == .admin) }
        guard query[.at] != nil || query[.atLeast] != nil else { return try begin(inquiry, match, query, receiver) }
        let key = try inquiry.key(match)
        receiver(
            .unfinished {
                let timed = query[.at] == nil ? query : try await self.resolvingTime(query, of: key)
                let query = try await self.reachingPosition(timed, of: key)
                return try await Progress.answer { receiver in
                    do { try self.begin(inquiry, match, query, receiver) } catch { receiver(.failed(error)) }
                }
            })
    }

    private func begin(
        _ inquiry: Inquiry, _ match: Route.Match, _ query: Query, _ receiver: @escaping Progress.Receiver
    ) throws {
        try match.route.begin(reader(for: inquiry, match, query), inquiry, match, query, receiver)
    }

    private func split(_ target: String) -> (path: Substring, query: Substring) {
        guard let mark = target.utf8.firstIndex(of: UInt8(ascii: "?")) else { return (target[...], "") }
        return (target[..<mark], target[target.index(after: mark)...])
    }
}

/// An admitted request on its way through the gateway.
final class Inquiry: Sendable {
    let request: Request
    let requestID: String
    /// With the address of the client.
    let context: GatewayContext
    let access: Access
    /// What is left of its rate limits, if there are any.
    let figures: RateFigures?

    init(request: Request, requestID: String, context: GatewayContext, access: Access, figures: RateFigures?) {
        self.request = request
        self.requestID = requestID
        self.context = context
        self.access = access
        self.figures = figures
    }

    /// The project whose leaderboards the request is about.
    var project: String { access.caller.project.text }
    var principal: Principal { Principal(access.caller, requestID: requestID) }

    func key(_ match: Route.Match) throws(Problem) -> LeaderboardKey {
        LeaderboardKey(project: project, id: try match.leaderboardID())
    }
}
