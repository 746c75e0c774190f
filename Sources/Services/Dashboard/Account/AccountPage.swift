import AdminUseCases
import ControlPlane
import HummingbirdCore
import PageParts
import UseCases

/// The user's own studios, password, sessions and tokens. Signing in with a token gives access to the tokens only.
struct AccountPage: DashboardPage {
    let state: PageState
    let sendsMail: Bool
    var studios: [Tenant] = []
    var sessions: [Ticket] = []
    var tokens: [TokenRecord] = []
    var origins: [String: String] = [:]

    static let path = "/account"

    static func load(_ context: RequestContext) async throws -> any View {
        let accounts = try context.admin.accounts
        var page = Self(state: context.state, sendsMail: accounts.sendsMail)
        if case .member(let id, _, _) = context.state.administrator {
            page.tokens = try await context.validTokens(of: id)
            page.origins = await context.origins(of: page.tokens)
        }
        if let session = context.state.session {
            page.studios = try await accounts.tenants(of: session)
            page.sessions = try await accounts.sessions(of: session)
        }
        return page
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let (accounts, form) = (try context.admin.accounts, context.form)
        let action = form["do"] ?? ""
        switch action {
        case "revoke": try await context.revokeToken()
        case "verify": try await accounts.sendVerification(context.accountSession())
        case "end-session": try await accounts.endSession(context.form.id("session"), of: context.accountSession())
        case "end-sessions": try await accounts.endOtherSessions(of: context.accountSession())
        case "password":
            try await accounts.changePassword(
                from: form["current"] ?? "", to: form["password"] ?? "", context.accountSession())
        case "switch":
            try await accounts.switchTenant(to: form.id("tenant"), context.accountSession())
            return .redirect(to: context.visit.next)
        default: throw AdminProblem.notFound
        }
        return .redirect(to: "\(path)?done=\(action)")
    }

    func render() -> HTML {
        let sections: HTML =
            state.session.map { session in
                """
                \(verification(session))\(studioList(session))\(passwordForm(session))\(secondFactor(session))
                \(sessionList(sessions, to: Self.path, endAll: "Sign out everywhere else"))
                """
            } ?? "<p>You used a token. To get a password, accept an invitation from the Members page.</p>"
        return frame(
            "Your account", in: nil, heading: "Your <strong>account</strong>",
            remark: "Signed in as <bdi>\(state.email ?? "the operator")</bdi>.",
            "\(sections)\(isOperator ? nil : tokenList(tokens, origins: origins, to: Self.path))",
            overlays: confirmation)
    }

    private func verification(_ session: AccountSession) -> HTML? {
        guard sendsMail, !session.account.isVerified else { return nil }
        return """
            <section class="case" aria-labelledby="verify"><h2 id="verify">Your address isn’t verified yet</h2>
            \(button("Send a verification link", to: Self.path, [("do", "verify")]))</section>
            """
    }

    private func studioList(_ session: AccountSession) -> HTML? {
        guard studios.count > 1 else { return nil }
        let rows: [HTML] = studios.map { studio in
            let action: HTML =
                studio.id == session.member.tenant
                ? "<span class=\"badge\">current</span>"
                : button(
                    "Switch<span class=\"unseen\"> to \(studio.name)</span>", to: Self.path,
                    [("do", "switch"), ("tenant", studio.id.text)], kind: "quiet")
            return "<tr><th scope=\"row\"><bdi>\(studio.name)</bdi></th><td class=\"act\">\(action)</td></tr>"
        }
        return landmark("studios", "Studios", "<table class=\"list\"><tbody>\(rows)</tbody></table>")
    }

    private func passwordForm(_ session: AccountSession) -> HTML? {
        guard session.account.hasPassword else { return nil }
        let mistake = mistake(if: form["do"] == "password")
        let current = Input(
            name: "current", label: "Current password", type: "password", autocomplete: "current-password")
        return """
            <section aria-labelledby="change"><h2 id="change">Password</h2>
              <form class="stack" method="post" action="\(Self.path)"><input type="hidden" name="do" value="password">
                \(Input.username(session.account.email))\(current.render(mistake, isMain: true))\(Input.newPassword.render(mistake))
                <button class="button">Change the password</button></form></section>
            """
    }

    private func secondFactor(_ session: AccountSession) -> HTML {
        let isOn = session.account.hasSecondFactor
        let status =
            isOn
            ? "On, with \(Words.count(session.account.recoveryCodes.count, "recovery code")) left."
            : "Off. Turn it on to require a code from your phone when you sign in."
        return """
            <section aria-labelledby="factor"><h2 id="factor">Two-factor authentication</h2><div class="stack"><p>\(status)</p>
            <a class="button" href="\(TwoFactorPage.path)">\(isOn ? "Manage" : "Set up")<span class="unseen"> two-factor authentication</span></a></div></section>
            """
    }

    private var confirmation: HTML? {
        switch query["done"] {
        case "password": toast("Your password is changed, and your other sessions have ended.")
        case "verify": toast("The link is on its way. Check your inbox.")
        case "verified": toast("Your address is verified.")
        case "disable": toast("Two-factor authentication is off.")
        default: credentialToast
        }
    }
}
