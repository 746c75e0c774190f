import AdminUseCases
import ControlPlane
import HummingbirdCore
import PageParts
import UseCases

/// The target of an invitation or sign-up link. Only its form uses the link up.
enum JoinPage {
    static func show(_ visit: Visit) async throws -> Response {
        let invitation = try await visit.accounts.invitation(visit.linkCode)
        let isSignedIn = try await visit.accountSession()?.account.email == invitation.email
        var field = invitation.hasAccount ? Input.password : Input.newPassword
        if invitation.hasAccount {
            field.hint = "You already have an account. <a href=\"/forgot\">Forgot your password?</a>"
        }
        let password = isSignedIn ? nil : field.render(visit.mistake(), isMain: true)
        let provider = isSignedIn ? nil : SignInPage.singleSignOnLink(visit, "invitation", visit.linkCode)
        return visit.page(
            invitation.isNewStudio ? "Welcome to Laurel" : "You’re invited",
            """
            <p class="also">\(invitation.isNewStudio ? "Create" : "Join") <strong><bdi>\(invitation.studio)</bdi></strong> as <bdi>\(invitation.email)</bdi>, with the \(invitation.role.rawValue) role.</p>
            <form method="post" action="/join" class="stack"><input type="hidden" name="code" value="\(visit.linkCode)">
              \(Input.username(invitation.email))\(password)
              <p class="acts"><button class="button first">\(invitation.hasAccount ? "Join studio" : "Create account")</button>\(provider)</p></form>
            """)
    }

    static func submit(_ visit: Visit) async throws -> Response {
        let outcome = try await visit.accounts.accept(
            visit.linkCode, password: visit.form["password"] ?? "", session: visit.accountSession(), from: visit.client)
        return try await visit.welcome(outcome, next: nil)
    }
}
