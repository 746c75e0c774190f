import AdminUseCases
import ControlPlane
import Cryptography
import Formats
import HTTPTypes
import HummingbirdCore
import IdentityProviders
import Leaderboards
import Logging
import PageParts
import Tenancy
import UseCases

/// Sends the browser to the identity provider, and signs it in when it returns.
///
/// In between, the attempt exists only in a sealed cookie. Any node can finish it, and no other browser can.
enum SingleSignOn {
    static let callbackPath = "/sso/callback"

    private static let cookie = "sso"
    private static let lifetime = Duration.seconds(600)
    /// For each value, so that the cookie stays within the 4 KiB that browsers keep.
    private static let valueByteCountMax = 1200

    static func start(_ visit: Visit) async throws -> Response {
        guard let provider = visit.settings.singleSignOn else { throw AdminProblem.notFound }
        let invitation = visit.query["invitation"]
        // The provider may not ask anything, so a link on another site could replace the session or accept an
        // invitation unnoticed. A bookmark may start a plain sign-in.
        let site = visit.request.headers[.secFetchSite] ?? "same-origin"
        if site != "same-origin", site != "none" || invitation != nil {
            return .redirect(to: origin(visit.query))
        }
        let secret = base64URL(visit.settings.random(32))
        let now = visit.settings.now()
        do {
            var response = Response.redirect(
                to: try await provider.authorizationURL(for: attempt(secret, visit), by: visit.site, at: now))
            let fields: [(String, String?)] = [("secret", secret), ("next", visit.next), ("invitation", invitation)]
            let state = queryString(fields.filter { Form.encoded($1 ?? "").utf8.count <= valueByteCountMax })
            let sealed = visit.dashboard.sessions.seal.seal(
                state, for: cookie, until: now.advanced(by: lifetime).milliseconds)
            visit.setCookie(cookie, sealed, lifetime: lifetime, in: &response)
            return response
        } catch {
            return page(of: error, backTo: origin(visit.query), visit)
        }
    }

    static func finish(_ visit: Visit) async throws -> Response {
        guard let provider = visit.settings.singleSignOn else { throw AdminProblem.notFound }
        let now = visit.settings.now()
        let state = Form(
            visit.dashboard.sessions.seal.token(in: visit.cookie(cookie) ?? "", for: cookie, at: now.milliseconds) ?? ""
        )
        do {
            guard let secret = state["secret"] else {
                throw SignOnFailure.refused("This sign-in has expired, or began in another browser. Try again.")
            }
            let person = try await provider.identity(
                from: visit.query, of: attempt(secret, visit), by: visit.site, at: now)
            let outcome = try await visit.accounts.signIn(
                (issuer: person.issuer, subject: person.subject, email: person.email),
                invitation: state["invitation"], from: visit.client)
            var response = try await visit.welcome(outcome, next: state["next"])
            visit.setCookie(cookie, "", lifetime: .zero, in: &response)
            return response
        } catch {
            return page(of: error, backTo: origin(state), visit)
        }
    }

    private static func attempt(_ secret: String, _ visit: Visit) -> SignOnAttempt {
        SignOnAttempt(secret: secret, redirectURI: visit.settings.dashboardURL() + callbackPath)
    }

    /// The page on which the sign-in began.
    private static func origin(_ fields: Form) -> String {
        if let code = fields["invitation"] { return "/join?code=\(Form.encoded(code))" }
        return "/sign-in?next=\(Form.encoded(fields["next"] ?? "/"))"
    }

    private static func page(of error: any Error, backTo origin: String, _ visit: Visit) -> Response {
        let problem: AdminProblem
        switch error as? SignOnFailure {
        case .refused(let reason): problem = AdminProblem(.forbidden, reason)
        case .busy: problem = AdminProblem(.unavailable, "Too many sign-ins are waiting for the identity provider.")
        case .provider(let reason):
            visit.dashboard.logger.warning("single sign-on failed: \(reason)")
            problem = AdminProblem(
                .unavailable, "The identity provider is unreachable or misconfigured. See the server log for details.")
        case nil:
            problem = AdminProblem(explaining: error)
            visit.dashboard.log(problem, of: error)
        }
        return visit.page(
            "Sign-in failed",
            """
            <p class="also">\(problem.detail)</p>
            <p class="acts"><a class="button first" href="\(origin)">Go back</a></p>
            """
        ).refusing(with: problem)
    }
}
