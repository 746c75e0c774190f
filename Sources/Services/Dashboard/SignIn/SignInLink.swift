import AdminUseCases
import ControlPlane
import Formats
import HTTPTypes
import HummingbirdCore
import NIOCore
import PageParts
import Tenancy
import UseCases

/// The single-use link that `laureld` and `laurel dashboard` print for the holder of a token.
enum SignInLink {
    /// That of the link which a node prints when it starts.
    private static let lifetimeMax = Duration.seconds(600)

    /// Redeems the code of the confirmation form. Without one, creates a link for the bearer of a token.
    static func submit(_ visit: Visit) async throws -> Response {
        if visit.form.has("code") { return try await redeem(visit) }
        return try await create(visit)
    }

    /// Asks first, since any site can send a browser to a link of its own. Programs are signed in at once.
    static func follow(_ visit: Visit) async throws -> Response {
        guard visit.isFromBrowser else { return try await redeem(visit) }
        guard let token = visit.dashboard.sessions.token(inLink: visit.linkCode, at: visit.settings.now()),
            let call = try await visit.caller(withToken: token)
        else { throw deadLink }
        var identity: HTML = "<strong>the operator</strong>"
        if case .member(let id, let tenant, _) = call.administrator {
            let email = try await visit.admin.member(id, call).email
            let studio = try await visit.admin.tenant(tenant, call).name
            identity = "<bdi>\(email)</bdi> of <strong><bdi>\(studio)</bdi></strong>"
        }
        let replacing = visit.cookie() == nil ? "" : " You’ll be signed out of your current session."
        return visit.page(
            "Sign in",
            """
            <p class="also">This link signs you in as \(identity).\(replacing) Continue only if you requested this link.</p>
            <form method="post" action="/enter"><input type="hidden" name="code" value="\(visit.linkCode)">
              <p class="acts"><button class="button first">Sign in</button> <a class="button" href="/">Cancel</a></p></form>
            """)
    }

    private static func create(_ visit: Visit) async throws -> Response {
        let header = visit.request.headers[.authorization] ?? ""
        let token = header.hasPrefix("Bearer ") ? String(header.dropFirst(7)) : ""
        guard try await visit.caller(withToken: token) != nil else {
            let problem: JSONValue = [
                "code": .string("invalid_token"), "title": .string("The token isn't valid"),
                "status": .integer(Int64(401)),
                "detail": .string("It may have been replaced or revoked."),
            ]
            return Response(
                status: .unauthorized, headers: [.contentType: "application/problem+json"],
                body: ResponseBody(byteBuffer: ByteBuffer(string: problem.description)))
        }
        let path = visit.dashboard.signInPath(for: token, lifetime: .seconds(60))
        return Response(
            status: .created, headers: [.contentType: "text/plain; charset=utf-8"],
            body: ResponseBody(byteBuffer: ByteBuffer(string: path)))
    }

    private static func redeem(_ visit: Visit) async throws -> Response {
        guard let token = visit.dashboard.sessions.token(ofLink: visit.linkCode, at: visit.settings.now()),
            let call = try await visit.caller(withToken: token), try await isFirstUse(by: call.administrator, visit)
        else { throw deadLink }
        return try await visit.welcome(token: token)
    }

    /// The operator must be able to sign in while the control database is down, so the nodes remember their links.
    private static func isFirstUse(by administrator: Administrator, _ visit: Visit) async throws -> Bool {
        if administrator == .operator {
            return await visit.dashboard.actions.gatekeeper.isFirstUse(ofTicket: visit.linkCode, lifetime: lifetimeMax)
        }
        return try await visit.accounts.redeem(signInLink: visit.linkCode)
    }

    private static var deadLink: AdminProblem {
        AdminProblem(
            .forbidden,
            "This link has expired or was already used. Run laurel dashboard to get a new one, "
                + "or sign in with a token.")
    }
}

extension Visit {
    /// Over plain HTTP a browser may send none of these three headers, but no other site can change its user agent.
    fileprivate var isFromBrowser: Bool {
        let headers = request.headers
        return headers.contains(.secFetchSite) || headers.contains(.origin) || headers.contains(.referer)
            || headers[.userAgent]?.hasPrefix("Mozilla/") == true
    }
}
