import AdminUseCases
import Admission
import Formats
import HTTPTypes
import HummingbirdCore
import PageParts
import UseCases

/// The session cookie holds either the secret of an account's stored session, or a sealed token (see `Sessions`).
extension Visit {
    var accounts: Accounts { get throws { try admin.accounts } }

    var client: Visitor { Visitor(address: address?.description ?? "", userAgent: request.headers[.userAgent] ?? "") }

    /// Nil if nobody is signed in.
    func authenticate() async throws -> (AdminCall, AccountSession?)? {
        if let session = try await accountSession() { return (AdminCall(session.administrator), session) }
        guard let token = cookie().flatMap({ dashboard.sessions.token(of: $0, at: settings.now()) }) else { return nil }
        let call = try await caller(withToken: token)
        return call.map { ($0, nil) }
    }

    func accountSession() async throws -> AccountSession? {
        guard let accountCookie else { return nil }
        return try await accounts.session(accountCookie)
    }

    func caller(withToken token: String) async throws -> AdminCall? {
        let call = try await admin.authenticate(token, operator: dashboard.operatorToken)
        return call?.administrator == .operator && !settings.admitsOperator ? nil : call
    }

    /// Starts the session, or asks for the second factor first.
    func welcome(_ outcome: SignIn, next: String?) async throws -> Response {
        let next = Self.localPath(next)
        switch outcome {
        case .session(let secret):
            return try await replaceSession(with: secret, lifetime: Accounts.sessionLifetime, next: next)
        case .secondFactor(let challenge):
            var response = Response.redirect(to: "/sign-in/code?next=\(Form.encoded(next))")
            setCookie(SecondFactorPage.cookie, challenge, lifetime: .seconds(300), in: &response)
            return response
        }
    }

    func welcome(token: String) async throws -> Response {
        let sealed = dashboard.sessions.cookie(for: token, at: settings.now())
        return try await replaceSession(with: sealed, lifetime: Sessions.lifetime, next: next)
    }

    /// Clears the cookie even while the database is down, so that a shared computer doesn't stay signed in.
    func signOut() async -> Response {
        do {
            return try await replaceSession(with: "", lifetime: .zero, next: "/sign-in")
        } catch {
            dashboard.log(AdminProblem(explaining: error), of: error)
            let detail = "This browser is signed out, but its session couldn’t be ended. End it later in your account."
            var response = page(of: AdminProblem(.unavailable, detail))
            setCookie(nil, "", lifetime: .zero, in: &response)
            return response
        }
    }

    /// For a session that has just ended on the server.
    func signedOut(notice: String) -> Response {
        var response = Response.redirect(to: "/sign-in?form=\(notice)")
        setCookie(nil, "", lifetime: .zero, in: &response)
        return response
    }

    private func replaceSession(with value: String, lifetime: Duration, next: String) async throws -> Response {
        if let accountCookie { try await accounts.signOut(accountCookie) }
        var response = Response.redirect(to: next)
        setCookie(nil, value, lifetime: lifetime, in: &response)
        return response
    }

    private var accountCookie: String? { cookie().flatMap { $0.hasPrefix(Accounts.sessionPrefix) ? $0 : nil } }
}
