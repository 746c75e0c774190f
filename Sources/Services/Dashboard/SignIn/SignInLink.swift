import HTTPConventions
import HTTPTypes
import HummingbirdCore
import JSON
import NIOCore
import PageParts
import Tenancy
import UseCases

/// The single-use link that `laureld` and `laurel dashboard` print for the holder of a token.
enum SignInLink {
    /// That of the link which a node prints when it starts.
    private static let lifetimeMax = Duration.seconds(600)

    static func create(_ visit: Visit) async throws -> Response {
        let header = visit.request.headers[.authorization] ?? ""
        let token = header.hasPrefix("Bearer ") ? String(header.dropFirst(7)) : ""
        guard try await visit.owner(ofToken: token) != nil else {
            var writer = JSONWriter()
            writer.object {
                $0.member("code", "invalid_token")
                $0.member("title", "The token isn't valid")
                $0.member("status", 401)
                $0.member("detail", "It may have been replaced or revoked.")
            }
            return Response(
                status: .unauthorized, headers: [.contentType: "application/problem+json"],
                body: ResponseBody(byteBuffer: writer.buffer))
        }
        let path = visit.dashboard.signInPath(for: token, lifetime: .seconds(60))
        return Response(
            status: .created, headers: [.contentType: "text/plain; charset=utf-8"],
            body: ResponseBody(byteBuffer: ByteBuffer(string: path)))
    }

    static func follow(_ visit: Visit) async throws -> Response {
        guard let code = visit.query["code"],
            let token = visit.dashboard.sessions.token(ofLink: code, at: visit.settings.now()),
            try await isFirstUse(of: code, for: token, visit)
        else {
            throw AdminProblem(
                .forbidden,
                "The link was used before, or is too old. laurel dashboard prints a new one. "
                    + "Or go to the first page, and sign in with a token.")
        }
        return try await visit.welcome(token: token)
    }

    /// The operator must be able to sign in while the control database is down, so the nodes remember their links.
    private static func isFirstUse(of code: String, for token: String, _ visit: Visit) async throws -> Bool {
        if try await visit.owner(ofToken: token) == .operator {
            return await visit.dashboard.actions.gatekeeper.isFirstUse(ofTicket: code, lifetime: lifetimeMax)
        }
        return try await visit.accounts.redeem(signInLink: code)
    }
}
