import AdminUseCases
import HummingbirdCore
import PageParts
import UseCases

/// The target of a reset or recovery link. Only its form uses the link up, since mail scanners open links too.
enum ResetPasswordPage {
    static func show(_ visit: Visit) async throws -> Response {
        let email = try await visit.accounts.checkReset(visit.linkCode)
        return visit.page(
            "Reset your password",
            """
            <p class="also">This signs <bdi>\(email)</bdi> out on all devices.</p>
            <form method="post" action="/reset" class="stack"><input type="hidden" name="code" value="\(visit.linkCode)">
              \(Input.username(email))\(Input.newPassword.render(visit.mistake(), isMain: true))
              <button class="button first">Reset password</button></form>
            """)
    }

    static func submit(_ visit: Visit) async throws -> Response {
        try await visit.accounts.resetPassword(visit.linkCode, to: visit.form["password"] ?? "", from: visit.client)
        return .redirect(to: "/sign-in?form=reset")
    }
}
