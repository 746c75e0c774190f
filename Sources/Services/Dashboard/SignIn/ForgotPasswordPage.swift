import AdminUseCases
import HummingbirdCore
import PageParts

/// Requests a password reset. The response doesn't reveal whether the address has an account.
enum ForgotPasswordPage {
    private static let title = "Forgot your password?"
    private static let back: HTML = "<p class=\"small\"><a href=\"/sign-in\">Back to sign-in</a></p>"

    static func show(_ visit: Visit) async throws -> Response {
        guard try visit.accounts.sendsMail else {
            return visit.page(
                title,
                "<p class=\"also\">This service can’t send email. Ask its operator for a recovery link.</p>\(back)"
            )
        }
        if visit.query["done"] == "sent" {
            return visit.page(
                "Check your inbox",
                "<p class=\"also\">If that address has an account with a password, we’ve sent it a reset link.</p>\(back)"
            )
        }
        return visit.page(
            title,
            """
            <form method="post" action="/forgot" class="stack">\(Input.email.render(visit.mistake(), isMain: true))
              <button class="button first">Send reset link</button></form>\(back)
            """)
    }

    static func submit(_ visit: Visit) async throws -> Response {
        try await visit.accounts.requestReset(email: visit.form["email"] ?? "", from: visit.client)
        return .redirect(to: "/forgot?done=sent")
    }
}
