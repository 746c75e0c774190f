import AdminUseCases
import HummingbirdCore
import PageParts
import UseCases

/// The target of a verification link. It needs the account's session, so that only the account's holder can confirm it.
enum VerifyEmailPage: Resource {
    static func respond(_ context: RequestContext) async throws -> Response {
        if let refusal = context.state.refusal { throw refusal }
        _ = try context.accountSession()
        return context.visit.page(
            "Verify your email",
            """
            <p class="also">Confirm that <bdi>\(context.state.email ?? "")</bdi> is yours.</p>
            <form method="post" action="/verify"><input type="hidden" name="code" value="\(context.visit.linkCode)">
              <button class="button first">Verify email</button></form>
            """)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        try await context.admin.accounts.verifyEmail(context.visit.linkCode, context.accountSession())
        return .redirect(to: "/account?done=verified")
    }
}
