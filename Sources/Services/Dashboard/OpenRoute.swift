import HTTPServing
import HTTPTypes
import HummingbirdCore
import Telemetry
import UseCases

/// A path that needs no session. If `post` throws, `get` shows the page again with the reason.
struct OpenRoute: Sendable {
    typealias Handler = @Sendable (Visit) async throws -> Response

    let path: String
    var get: Handler?
    var post: Handler?
    /// False if `post` reads and authenticates the body itself.
    var readsForm = true

    static let all = [
        OpenRoute(path: "/sign-in", get: SignInPage.show, post: SignInPage.submit),
        OpenRoute(path: "/sign-in/code", get: SecondFactorPage.show, post: SecondFactorPage.submit),
        OpenRoute(path: "/sign-up", get: SignUpPage.show, post: SignUpPage.submit),
        OpenRoute(path: "/sign-out", post: { await $0.signOut() }),
        OpenRoute(path: "/forgot", get: ForgotPasswordPage.show, post: ForgotPasswordPage.submit),
        OpenRoute(path: "/reset", get: ResetPasswordPage.show, post: ResetPasswordPage.submit),
        OpenRoute(path: "/join", get: JoinPage.show, post: JoinPage.submit),
        OpenRoute(path: "/deleted-studios", get: DeletedStudiosPage.show, post: DeletedStudiosPage.submit),
        OpenRoute(path: "/sso", get: SingleSignOn.start),
        OpenRoute(path: SingleSignOn.callbackPath, get: SingleSignOn.finish),
        OpenRoute(path: "/enter", get: SignInLink.follow),
        OpenRoute(path: "/enter", post: SignInLink.submit),
        OpenRoute(path: "/stripe/webhook", post: StripeWebhook.receive, readsForm: false),
    ]
    private static let table = RouteTable(all) { $0.path }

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
