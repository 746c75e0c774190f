import AdminUseCases
import ControlPlane
import HummingbirdCore
import PageParts
import UseCases

/// The user's studios, address, password, sessions and tokens. A token gives access only to its studio and tokens.
struct AccountPage: DashboardPage {
    let state: PageState
    let sendsMail: Bool
    let isSignUpOpen: Bool
    var studios: [(member: Member, tenant: Tenant)] = []
    var sessions: [Ticket] = []
    var tokens: [TokenRecord] = []
    var origins: [String: String] = [:]

    static let path = "/account"

    static func load(_ context: RequestContext) async throws -> any View {
        let accounts = try context.admin.accounts
        var page = Self(
            state: context.state, sendsMail: accounts.sendsMail, isSignUpOpen: accounts.signUpPolicy == .open)
        if case .member(let id, let tenant, _) = context.state.administrator, !context.state.isOutsideStudios {
            page.tokens = try await context.validTokens(of: id)
            page.origins = await context.origins(of: page.tokens)
            if context.state.session == nil {
                let member = try await context.admin.member(id, context.call)
                let studio = try await context.admin.tenant(tenant, context.call)
                page.studios = [(member, studio)]
            }
        }
        if let session = context.state.session {
            page.studios = try await accounts.memberships(of: session)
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
        case "leave":
            guard let session = context.state.session else {
                try await context.admin.leave(form.id("tenant"), context.call)
                return context.visit.signedOut(notice: "left")
            }
            try await accounts.leave(form.id("tenant"), session)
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
                \(verification(session))\(studioList)\(emailSection(session))\(passwordForm(session))\(secondFactor(session))
                \(sessionList(sessions, to: Self.path, endAll: "Sign out all other sessions"))
                """
            }
            ?? "<p>You’re signed in with a token. To set a password, accept an invitation from the Members page.</p>\(isOperator ? nil : studioList)"
        return frame(
            "Your account", in: nil, heading: "Your <strong>account</strong>",
            remark: "Signed in as <bdi>\(state.email ?? "the operator")</bdi>.",
            "\(sections)\(isOperator || state.isOutsideStudios ? nil : tokenList(tokens, origins: origins, to: Self.path))\(deletion)",
            overlays: confirmation)
    }

    private func verification(_ session: AccountSession) -> HTML? {
        guard sendsMail, !session.account.isVerified else { return nil }
        return """
            <section class="case" aria-labelledby="verify"><h2 id="verify">Your email address isn’t verified yet</h2>
            \(button("Send verification link", to: Self.path, [("do", "verify")]))</section>
            """
    }

    private var studioList: HTML {
        if studios.isEmpty {
            let signUp: HTML? = isSignUpOpen ? ", or <a href=\"/sign-up\">create a studio</a>" : nil
            return landmark(
                "studios", "Studios",
                "<p>You aren’t a member of any studio. Ask an owner for an invitation\(signUp).</p>\(studioLinks)")
        }
        let dialogs: [HTML] = studios.map { _, studio in
            dialog(
                "leave", on: ("tenant", studio.id.text), to: Self.path, "Leave <bdi>\(studio.name)</bdi>?",
                """
                <p>You’ll lose access immediately, and you’ll need a new invitation to rejoin. Your tokens will be revoked, \
                along with any tokens and invitations you created for other members.</p>
                """, "Leave studio", kind: "danger first")
        }
        let rows: [HTML] = studios.map { row(of: $0.tenant, role: $0.member.role) }
        return landmark(
            "studios", "Studios", "<table class=\"list people\"><tbody>\(rows)</tbody></table>\(studioLinks)\(dialogs)")
    }

    private var studioLinks: HTML {
        let isOwner = studios.contains { state.administrator.may(.own, in: $0.tenant.id) }
        let settings: HTML? = isOwner ? "<a href=\"/studio\">Studio settings</a> " : nil
        let deleted: HTML? = state.session == nil ? nil : "<a href=\"/deleted-studios\">Recently deleted studios</a>"
        return "<p class=\"acts small\">\(settings)\(deleted)</p>"
    }

    private func row(of studio: Tenant, role: Member.Role) -> HTML {
        let isSuspended = studio.status == .suspended
        let status = isSuspended ? "suspended" : state.administrator.sees(studio.id) ? "current" : nil
        let badge: HTML? = status.map { " <span class=\"badge\(isSuspended ? " bad" : "")\">\($0)</span>" }
        let advice: HTML? = isSuspended ? "<small>Contact this service’s operator to restore access.</small>" : nil
        let switching: HTML =
            "<button class=\"quiet\">Switch<span class=\"unseen\"> to \(studio.name)</span></button>"
        let leaving: HTML =
            "<a class=\"quiet\" href=\"#leave-\(studio.id.text)\">Leave<span class=\"unseen\"> \(studio.name)</span></a>"
        let fields = hiddenInputs([("do", "switch"), ("tenant", studio.id.text)])
        let both: HTML = "<form method=\"post\" action=\"\(Self.path)\">\(fields)\(switching) \(leaving)</form>"
        return """
            <tr><th scope="row"><strong><bdi>\(studio.name)</bdi></strong>\(badge)\(advice)</th><td>\(role.rawValue)</td>\
            <td class="act">\(status == nil ? both : leaving)</td></tr>
            """
    }

    private func emailSection(_ session: AccountSession) -> HTML {
        landmark(
            "address", "Email",
            """
            <div class="stack"><p>You sign in and receive notifications at <bdi>\(session.account.email)</bdi>.</p>
            <a class="button" href="\(ChangeEmailPage.path)">Change email</a></div>
            """)
    }

    private var deletion: HTML? {
        guard state.session != nil else { return nil }
        return landmark(
            "deletion", "Delete your account",
            """
            <div class="stack"><p>Leave all your studios and permanently erase your account.</p>
            <a class="button danger" href="\(DeleteAccountPage.path)">Delete account</a></div>
            """)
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
                <button class="button">Change password</button></form></section>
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
        case "password": toast("Password updated. Your other sessions were signed out.")
        case "verify": toast("Verification link sent. Check your inbox.")
        case "verified": toast("Email address verified.")
        case "email": toast("Email address updated. Your other sessions were signed out.")
        case "leave": toast("You’ve left the studio.")
        case "disable": toast("Two-factor authentication is off.")
        default: credentialToast
        }
    }
}
