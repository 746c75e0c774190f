import HTTPServing
import HTTPTypes
import HummingbirdCore
import Telemetry
import UseCases

/// A path that needs no session. If `post` throws, `get` shows the page again with the reason.
struct OpenRoute: Sendable {
    typealias Handler = @Sendable (Visit) async throws -> Response

    let path: String
    private let get: Handler?
    private let post: Handler?
    /// False if `post` reads and authenticates the body itself.
    private let readsForm: Bool

    static let all = [
        OpenRoute("/sign-in", get: SignInPage.show, post: SignInPage.submit),
        OpenRoute("/sign-in/code", get: SecondFactorPage.show, post: SecondFactorPage.submit),
        OpenRoute("/sign-up", get: SignUpPage.show, post: SignUpPage.submit),
        OpenRoute("/sign-out", post: { await $0.signOut() }),
        OpenRoute("/forgot", get: ForgotPasswordPage.show, post: ForgotPasswordPage.submit),
        OpenRoute("/reset", get: ResetPasswordPage.show, post: ResetPasswordPage.submit),
        OpenRoute("/join", get: JoinPage.show, post: JoinPage.submit),
        OpenRoute("/sso", get: SingleSignOn.start),
        OpenRoute(SingleSignOn.callbackPath, get: SingleSignOn.finish),
        OpenRoute("/enter", get: SignInLink.follow),
        OpenRoute("/enter", post: SignInLink.submit),
        OpenRoute("/stripe/webhook", post: StripeWebhook.receive, readsForm: false),
    ]
    private static let table = RouteTable(all) { $0.path }

    init(_ path: String, get: Handler? = nil, post: Handler? = nil, readsForm: Bool = true) {
        self.path = path
        self.get = get
        self.post = post
        self.readsForm = readsForm
    }

    static func match(_ segments: [String], isChange: Bool) -> OpenRoute? {
        table.first(segments: segments) { (isChange ? $0.post : $0.get) != nil }?.route
    }

    func respond(to visit: Visit) async throws -> Response {
        RequestInFlight.current?.set(route: "dashboard \(visit.isChange ? "POST" : "GET") \(path)")
        guard let handler = visit.isChange ? post : get else { throw AdminProblem.notFound }
        guard visit.isChange, readsForm else { return try await handler(visit) }
        var visit = visit
        try await visit.readForm()
        do {
            return try await handler(visit)
        } catch {
            let problem = AdminProblem(explaining: error)
            visit.refusal = problem
            guard let response = try? await get?(visit) else { throw error }
            visit.dashboard.log(problem, of: error)
            return response.refusing(with: problem)
        }
    }
}
