package import AdminUseCases
package import Admission
package import EventHistories
import Formats
import HTTPServing
import HTTPTypes
package import HummingbirdCore
package import Logging
import NIOCore
package import NodeCalls
import PageParts
package import UseCases

/// The pages on which producers see how their games are doing, and do something about it.
///
/// All of them are complete without scripts. What changes something is a form, and leads back to a page that says so
/// and can take it back. If it is refused, its page comes again with the reason.
package final class DashboardResponder: Sendable {
    package typealias History = EventHistory & ReviewStore & ReplayStore & PlayerScoreStore & PlayStore

    let administration: Administration
    let actions: LeaderboardActions
    let operatorToken: OperatorToken
    let service: any LeaderboardService
    /// Nil if no events are kept.
    let history: (any History)?
    let sessions: Sessions
    let settings: Settings
    let logger: Logger

    /// - Parameter secret: 32 bytes that seal the sessions, the same on all nodes
    package init(
        administration: Administration, actions: LeaderboardActions, operatorToken: OperatorToken,
        service: any LeaderboardService, history: (any History)?, secrets: [[UInt8]], settings: Settings, logger: Logger
    ) {
        self.administration = administration
        self.actions = actions
        self.operatorToken = operatorToken
        self.service = service
        self.history = history
        self.settings = settings
        self.logger = logger
        sessions = Sessions(secrets: secrets, random: settings.random)
    }

    /// The path of a link that signs in the first person who opens it.
    package func signInPath(for token: String, lifetime: Duration) -> String {
        "/enter?code=" + sessions.link(for: token, lifetime: lifetime, at: settings.now())
    }

    /// Throws only if the request's body is malformed or too slow.
    package func answer(_ request: Request, from address: IPAddress?, meter: RequestMeter) async throws -> Response {
        let target = (request.head.path ?? "/").split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        let query = Form(target.count > 1 ? target[1] : "")
        let visit = Visit(dashboard: self, request: request, address: address, query: query)
        do {
            return try await route(visit, to: target[0].split(separator: "/").map { Form.decoded($0) }, meter)
        } catch let error where !HTTP1Pipeline.isBodyError(error) {
            let problem = AdminProblem(explaining: error)
            log(problem, of: error)
            return visit.page(of: problem)
        }
    }

    private func route(_ visit: Visit, to path: [String], _ meter: RequestMeter) async throws -> Response {
        let (request, isChange) = (visit.request, visit.isChange)
        guard isChange || request.method == .get || request.method == .head else {
            throw AdminProblem(.methodNotAllowed, "This page doesn’t support that HTTP method.")
        }
        if path.first == "assets" { return try Assets.response(to: request, path: path) }
        if let route = OpenRoute.match(path, isChange: isChange) { return try await route.respond(to: visit) }
        var visit = visit
        if isChange { try await visit.readForm() }
        guard let (call, session) = try await visit.authenticate() else {
            let next = (isChange ? request.previousPath : request.head.path) ?? "/"
            return .redirect(to: "/sign-in?next=\(Form.encoded(next))\(isChange ? "&form=lost" : "")")
        }
        try await meter.begin(visit.isUpload ? .upload : isChange ? .change : .page, by: call.administrator)
        let state = PageState(
            administrator: call.administrator, query: visit.query, form: visit.form, now: settings.now(),
            publicURL: settings.address(), session: session)
        var context = RequestContext(visit: visit, call: call, state: state)
        return try await context.respond(to: path, isChange: isChange)
    }

    func log(_ problem: AdminProblem, of error: any Error) {
        guard problem.code.status >= 500 else { return }
        logger.warning("a dashboard page failed: \(type(of: error)) \(problem.detail)")
    }
}

extension Request {
    /// The page that has the form, with its query.
    fileprivate var previousPath: String? {
        let parts = headers[.referer]?.split(separator: "/", maxSplits: 3, omittingEmptySubsequences: false) ?? []
        return parts.count == 4 ? "/" + parts[3] : nil
    }
}
