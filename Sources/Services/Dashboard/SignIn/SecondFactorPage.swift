import AdminUseCases
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// The second step of signing in. A short-lived cookie proves that the first one succeeded.
enum SecondFactorPage {
    static let cookie = "challenge"

    static func show(_ visit: Visit) async throws -> Response {
        guard visit.cookie(cookie) != nil else { return restart(visit) }
        let field = Input(
            name: "code", label: "Code", autocomplete: "one-time-code",
            hint: "Enter the 6-digit code from your authenticator app, or one of your recovery codes.")
        return visit.page(
            "Enter your code",
            """
            <form method="post" action="/sign-in/code" class="stack"><input type="hidden" name="next" value="\(visit.next)">
              \(field.render(visit.mistake(), isMain: true))<button class="button first">Sign in</button></form>
            <p class="small">Lost both? Ask this service’s operator for a recovery link.</p>
            """)
    }

    static func submit(_ visit: Visit) async throws -> Response {
        guard let challenge = visit.cookie(cookie) else { return restart(visit) }
        do {
            let secret = try await visit.accounts.completeSignIn(
                challenge: challenge, code: visit.form["code"] ?? "", from: visit.client)
            var response = try await visit.welcome(.session(secret), next: visit.next)
            visit.setCookie(cookie, "", lifetime: .zero, in: &response)
            return response
        } catch let problem as AdminProblem where problem.code == .invalidToken {
            return restart(visit)
        }
    }

    private static func restart(_ visit: Visit) -> Response {
        .redirect(to: "/sign-in?next=\(Form.encoded(visit.next))&form=expired")
    }
}
