import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import IdentityProviders
import PageParts
import UseCases

/// Signs in with a password or a token, and links to single sign-on.
enum SignInPage {
    static func show(_ visit: Visit) async throws -> Response {
        let mistake = visit.mistake(if: !visit.form.has("token"))
        let notice: HTML? = notices[visit.query["form"] ?? ""].map { "<p class=\"also\" role=\"status\">\($0)</p>" }
        let signUp: HTML? =
            try visit.accounts.signUpPolicy == .closed ? nil : " <a href=\"/sign-up\">Create an account</a>"
        return visit.page(
            "Sign in", heading: "Who’s leading today?",
            """
            \(notice)<form method="post" action="/sign-in" class="stack"><input type="hidden" name="next" value="\(visit.next)">
              \(Input.email.render(mistake))\(Input.password.render(mistake, isMain: true))
              <p class="acts"><button class="button first">Sign in</button>\(singleSignOnLink(visit, "next", visit.next))</p></form>
            <p class="acts small"><a href="/forgot">Forgot your password?</a>\(signUp)</p>
            \(tokenForm(visit))
            """)
    }

    static func submit(_ visit: Visit) async throws -> Response {
        let form = visit.form
        if form.has("token") {
            let token = form["token"]?.split(whereSeparator: \.isWhitespace).joined() ?? ""
            guard try await visit.caller(withToken: token) != nil else {
                throw AdminProblem(.forbidden, "This token isn’t valid. It may have been replaced or revoked.")
            }
            return try await visit.welcome(token: token)
        }
        do {
            let outcome = try await visit.accounts.signIn(
                email: form["email"] ?? "", password: form["password"] ?? "", from: visit.client)
            return try await visit.welcome(outcome, next: visit.next)
        } catch let problem as AdminProblem where problem.code == .forbidden {
            // The listener counts a 403 here as a wrong token. Passwords have their own throttle.
            throw AdminProblem(.invalidFields, problem.detail)
        }
    }

    /// A link rather than a form, since the content security policy keeps forms from redirecting to the provider.
    static func singleSignOnLink(_ visit: Visit, _ parameter: String, _ value: String) -> HTML? {
        visit.settings.singleSignOn.map {
            " <a class=\"button\" href=\"/sso?\(parameter)=\(Form.encoded(value))\">Sign in with \($0.name)</a>"
        }
    }

    private static let notices = [
        "lost": "Your session expired, so your changes weren’t saved. Sign in and try again.",
        "expired": "Your sign-in attempt expired. Try again.",
        "left": "You’ve left the studio.",
        "deleted": "Your account has been deleted.",
        "reset": "Your password has been reset. Sign in with your new password.",
    ]

    private static func tokenForm(_ visit: Visit) -> HTML {
        let mistake = visit.mistake(if: visit.form.has("token"))
        let hint: HTML =
            visit.settings.admitsOperator
            ? """
            If you started Laurel yourself, your token is in <code>operator.key</code> in the data directory: \
            <code>laurel-data</code>, or <code>/var/lib/laurel</code> with the package. \
            <code>laurel dashboard</code> prints a link that signs you in.
            """
            : "Member tokens start with <code>lrl_member_</code>. The operator’s token doesn’t work at this address."
        let field = Input(
            name: "token", label: "Your token", type: "password", autocomplete: "current-password", hint: hint)
        return """
            <details class="small"\(mistake.isMade ? " open" : "")><summary>I have a token</summary>
              <form method="post" action="/sign-in" class="stack"><input type="hidden" name="next" value="\(visit.next)">
                <input type="text" name="username" autocomplete="username" value="laurel" hidden>
                \(field.render(mistake, isMain: true))<button class="button">Use the token</button></form></details>
            """
    }
}
