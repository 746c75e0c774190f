import HTTPConventions
import HummingbirdCore
import PageParts
import UseCases

enum SignInPage {
    static func show(_ visit: Visit) async throws -> Response {
        let lost: HTML? =
            visit.query["form"] == "lost"
            ? "<p class=\"also\" role=\"status\">Your visit had ended, so the form changed nothing. Sign in, and send it again.</p>"
            : nil
        let token = Input(
            "token", "Your token", type: "password",
            hint: "If you started Laurel yourself, it is in the file <code>operator.key</code> in the data directory.")
        return visit.page(
            "Sign in", heading: "Who’s leading today?",
            """
            \(lost)<form method="post" action="/sign-in" class="stack"><input type="hidden" name="next" value="\(visit.next)">
            \(token.render(visit.mistake(), isMain: true))<button class="button first">Sign in</button></form>
            """)
    }

    static func submit(_ visit: Visit) async throws -> Response {
        let token = visit.form["token"]?.split(whereSeparator: \.isWhitespace).joined() ?? ""
        guard try await visit.owner(ofToken: token) != nil else {
            throw AdminProblem(.forbidden, "This token isn’t valid. It may have been replaced or revoked.")
        }
        return visit.welcome(token: token)
    }

    static func signOut(_ visit: Visit) async throws -> Response {
        var response = Response.redirect(to: "/sign-in")
        visit.setCookie(nil, "", lifetime: .zero, in: &response)
        return response
    }
}
