import HummingbirdCore
import UseCases

/// Starts and finds the session in a browser's cookie.
extension Visit {
    func owner(ofToken token: String) async throws -> Administrator? {
        let owner = try await admin.owner(ofToken: token, operator: dashboard.operatorToken)
        return owner == .operator && !settings.admitsOperator ? nil : owner
    }

    func welcome(token: String) -> Response {
        var response = Response.redirect(to: next)
        let cookie = dashboard.sessions.cookie(for: token, at: settings.now())
        setCookie(nil, cookie, lifetime: Sessions.lifetime, in: &response)
        return response
    }
}
