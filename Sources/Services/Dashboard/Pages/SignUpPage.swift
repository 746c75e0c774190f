import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// Asks a new studio for its name and address. The link that it then gets leads to the page that sets the password.
enum SignUpPage {
    private static let signIn: HTML = "<p class=\"small\">Already have an account? <a href=\"/sign-in\">Sign in</a></p>"

    static func show(_ visit: Visit) async throws -> Response {
        let accounts = try visit.accounts
        let email = Input.email.render(visit.mistake(), isMain: true)
        switch accounts.signUpPolicy {
        case .closed:
            throw AdminProblem(.notFound, "Sign-up is closed. To join a studio, ask its owner for an invitation.")
        case _ where visit.query.has("sent"):
            let subject = accounts.signUpPolicy == .open ? "A link" : "If the address has an invitation, a link"
            return visit.page(
                "Check your inbox",
                """
                <p class="also" role="status">\(subject) is on its way. Open it to confirm your address and choose a password.</p>
                <p class="small">Didn’t get an email? Check your spam folder, or <a href="/sign-up">try again</a>.</p>
                """)
        case .invited:
            let resend: HTML? = accounts.sendsMail ? form(email, button: "Resend invitation") : nil
            return visit.page(
                "Sign-up is by invitation",
                "<p class=\"also\">Open the link in your invitation, or ask this service’s operator for one.</p>\(resend)\(signIn)"
            )
        case .open:
            let studio = Input(name: "studio", label: "Studio name", autocomplete: "organization").render(
                visit.mistake())
            return visit.page("Create your studio", "\(form("\(studio)\(email)", button: "Sign up"))\(signIn)")
        }
    }

    private static func form(_ fields: HTML, button: String) -> HTML {
        "<form method=\"post\" action=\"/sign-up\" class=\"stack\">\(fields)<button class=\"button first\">\(button)</button></form>"
    }

    static func submit(_ visit: Visit) async throws -> Response {
        let (accounts, email) = (try visit.accounts, visit.form["email"] ?? "")
        guard accounts.signUpPolicy == .open else {
            try await accounts.signUp(invited: email, from: visit.client)
            return .redirect(to: "/sign-up?sent")
        }
        let link = try await accounts.signUp(
            email: email, studio: visit.form.trimmed("studio") ?? "", from: visit.client)
        return .redirect(to: link.path ?? "/sign-up?sent")
    }
}
