import AdminUseCases
import ControlPlane
import Formats
import Leaderboards
import PageParts
import UseCases

extension RequestContext {
    /// Throws if the user signed in with a token.
    func accountSession() throws -> AccountSession {
        guard let session = state.session else {
            throw AdminProblem(.forbidden, "You’re signed in with a token. To continue, sign in with your email.")
        }
        return session
    }

    func validTokens(of member: MemberID) async throws -> [TokenRecord] {
        try await AdminPage<TokenRecord>.filled(to: 100, after: nil, id: \.id) {
            try await admin.tokens(of: member, after: $0, limit: $1, call)
        }.items
    }

    /// The names of the tokens' creators and sponsors.
    func origins(of tokens: [TokenRecord]) async -> [String: String] {
        await names(of: tokens.compactMap(\.creator) + tokens.flatMap(\.sponsors).map(\.text))
    }

    /// Revokes the token that the form names.
    func revokeToken() async throws { _ = try await admin.revokeToken(form.id("token"), call) }
}

extension PageState {
    /// Whether the user is signed in, but not to an active studio.
    var isOutsideStudios: Bool { session != nil && session?.member == nil }
}

extension Form {
    func id<ID: RecordID>(_ field: String) throws -> ID {
        guard let id = self[field].flatMap({ ID($0) }) else { throw AdminProblem.notFound }
        return id
    }
}

/// Sessions, tokens and links, as the pages about accounts and members show them.
extension View {
    /// Confirms a change to the account. Nil with single sign-on, which needs a recent sign-in instead.
    var passwordField: HTML? {
        guard let account = state.session?.account, account.hasPassword else { return nil }
        return "\(Input.username(account.email))\(Input.password.render(mistake(), isMain: true))"
    }

    var accountTrail: HTML { "<a href=\"\(AccountPage.path)\">Your account</a>" }

    func sessionList(_ sessions: [Ticket], to address: String, endAll label: HTML) -> HTML {
        let rows: [HTML] = sessions.map { session in
            let device = deviceName(userAgent: session.userAgent)
            let action: HTML =
                session.id == state.session?.id
                ? "<span class=\"badge\">this session</span>"
                : button(
                    "Sign out<span class=\"unseen\"> \(device)</span>", to: address,
                    [("do", "end-session"), ("session", session.id.text)], kind: "quiet")
            return """
                <tr><th scope="row"><strong>\(device)</strong><small>\(session.address)</small></th>\
                <td class="extra">\(Words.whenPast(session.createdAt, now))</td><td data-label="Active">\(Words.whenPast(session.usedAt, now))</td><td class="act">\(action)</td></tr>
                """
        }
        let all: HTML? =
            sessions.contains { $0.id != state.session?.id }
            ? "<div class=\"acts\">\(button(label, to: address, [("do", "end-sessions")]))</div>" : nil
        return credentialList("Sessions", ("Device", "Signed in", "Last active"), rows, all)
    }

    func tokenList(_ tokens: [TokenRecord], origins: [String: String], to address: String) -> HTML {
        let rows: [HTML] = tokens.map { token in
            let creator = token.creator.map { origins[$0] ?? ($0 == "operator" ? "the operator" : $0) }
            let sponsors = token.sponsors.map { origins[$0.text] ?? $0.text }.joined(separator: ", ")
            let origin: HTML? = creator.map { "<small>Created by <bdi>\($0)</bdi></small>" }
            let dependence: HTML? =
                sponsors.isEmpty ? nil : "<small>Depends on the permissions of <bdi>\(sponsors)</bdi></small>"
            return """
                <tr><th scope="row"><strong><bdi>\(token.name)</bdi></strong><small>\(token.hint)</small>\(origin)\(dependence)</th>\
                <td class="extra">\(Words.whenPast(token.createdAt, now))</td><td data-label="Expires">\(token.expiresAt.map(Words.date) ?? "never")</td>\
                <td class="act"><a class="quiet" href="#revoke-\(token.id.text)">Revoke<span class="unseen"> \(token.name)</span></a></td></tr>
                """
        }
        let dialogs: [HTML] = tokens.map { token in
            dialog(
                "revoke", on: ("token", token.id.text), to: address, "Revoke <bdi>\(token.name)</bdi>?",
                "<p>Scripts and browsers that use this token will lose access immediately.</p>", "Revoke token",
                kind: "danger first")
        }
        let note: HTML =
            "<p class=\"small soft\">Use tokens with the <code>laurel</code> CLI and the admin API. They don’t require two-factor authentication. Owners and admins create them on the Members page.</p>"
        return credentialList("Tokens", ("Token", "Created", "Expires"), rows, "\(note)\(dialogs)")
    }

    /// A titled table whose last column holds an action. Phones hide the second one.
    func credentialList(_ title: String, _ columns: (String, String, String), _ rows: [HTML], _ footer: HTML?) -> HTML {
        let table = dataTable(
            rows, .plain(columns.0), .extra(columns.1), .plain(columns.2), .actions, kind: "list people")
        let id = title.lowercased()
        return landmark(id, "\(title)", "\(rows.isEmpty ? "<p>No active \(id).</p>" as HTML : table)\(footer)")
    }

    /// Nil if the link was mailed.
    func shown(_ link: IssuedLink) -> HTML? {
        link.url.map {
            shownOnce(
                $0, "Link for <bdi>\(link.ticket.email)</bdi>",
                "Share this link privately. It can be used once and expires on \(Words.date(link.ticket.expiresAt)), \(Words.clock(link.ticket.expiresAt)) UTC."
            )
        }
    }

    func shownOnce(_ secret: String, _ title: HTML, _ advice: HTML, usage: HTML? = nil) -> HTML {
        """
        <section class="case" role="status" aria-labelledby="fresh"><h2 id="fresh">\(title)</h2>
        <p class="reason">\(advice) You won’t be able to see it again.</p><div class="code"><pre class="shown" tabindex="0"><code>\(secret)</code></pre></div>\(usage)</section>
        """
    }

    /// Confirms an action of `sessionList` or `tokenList`.
    var credentialToast: HTML? {
        toast(for: [
            "end-session": "Session signed out.", "end-sessions": "Sessions signed out.",
            "revoke": "Token revoked.",
        ])
    }
}

/// Such as "Firefox on Linux". The order matters, since browsers also name those that they derive from.
private func deviceName(userAgent: String) -> String {
    let browsers: KeyValuePairs = [
        "Edg": "Edge", "OPR/": "Opera", "Firefox/": "Firefox", "FxiOS/": "Firefox", "Chrome/": "Chrome",
        "CriOS/": "Chrome", "Safari/": "Safari",
    ]
    let browser = browsers.first { userAgent.contains($0.key) }?.value ?? "Unknown browser"
    let system = ["Android", "iPhone", "iPad", "Windows", "Mac", "Linux"].first { userAgent.contains($0) }
    return system.map { "\(browser) on \($0)" } ?? browser
}
