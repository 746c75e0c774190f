package import Feeds
import HTTPConventions
import HTTPTypes
package import HummingbirdCore
import JSON
package import Leaderboards
package import Logging
import NIOCore
package import NodeCalls
import PageParts
package import UseCases

/// The pages on which producers see how their games are doing, and do something about it.
///
/// All of them are complete without scripts. What changes something is a form, and leads back to a page that says so
/// and can take it back. If it is refused, its page comes again with the reason.
package struct DashboardResponder: Sendable {
    package typealias History = EventHistory & ReviewStore & ReplayStore & PlayerScoreStore & PlayStore

    let administration: Administration
    let actions: LeaderboardActions
    let operatorToken: OperatorToken
    let service: any LeaderboardService
    /// Nil if no events are kept.
    let history: (any History)?
    let sessions: Sessions
    let settings: Settings
    let logger: Logger

    package struct Settings: Sendable {
        /// Where games send their scores, such as `http://127.0.0.1:8080`.
        package var address: @Sendable () -> String = { "" }
        /// Whether browsers come over TLS.
        package var isSecure = false
        /// The key of a project that can still be shown, to the project's id.
        package var firstKeys: [String: String] = [:]
        /// Addresses of panels that the page Service shows in frames.
        package var panels: [String] = []
        package var now: @Sendable () -> Timestamp
        /// Returns that many bytes from a secure generator.
        package var random: @Sendable (Int) -> [UInt8]

        package init(now: @escaping @Sendable () -> Timestamp, random: @escaping @Sendable (Int) -> [UInt8]) {
            self.now = now
            self.random = random
        }
    }

    /// - Parameter secret: 32 bytes that seal the sessions, the same on all nodes
    package init(
        administration: Administration, actions: LeaderboardActions, operatorToken: OperatorToken,
        service: any LeaderboardService, history: (any History)?, secret: [UInt8], settings: Settings, logger: Logger
    ) {
        self.administration = administration
        self.actions = actions
        self.operatorToken = operatorToken
        self.service = service
        self.history = history
        self.settings = settings
        self.logger = logger
        sessions = Sessions(secret: secret, random: settings.random)
    }

    /// The path of a link that signs in the first person who opens it.
    package func signInPath(for token: String, lifetime: Duration) -> String {
        "/enter?code=" + sessions.link(for: token, lifetime: lifetime, at: settings.now())
    }

    // MARK: Requests

    private static let bodyByteCountMax = 64 << 10

    package func answer(_ request: Request) async -> Response {
        let target = (request.head.path ?? "/").split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        let path = target[0].split(separator: "/").map { Form.decoded($0) }
        do {
            return try await answer(request, path, Form(target.count > 1 ? target[1] : ""))
        } catch {
            let problem = AdminProblem(explaining: error)
            log(problem, of: error)
            return .page(problemPage(problem), status: problem.code.status)
        }
    }

    private func answer(_ request: Request, _ path: [String], _ query: Form) async throws -> Response {
        let isChange = request.method == .post
        guard isChange || request.method == .get || request.method == .head else {
            throw AdminProblem(.methodNotAllowed, "Pages are read and forms are sent. Nothing else works here.")
        }
        if path.first == "assets" { return try asset(path) }
        let form = isChange ? try await form(of: request) : Form()
        switch (path.first, isChange) {
        case ("sign-in", false):
            return .page(signInPage(next: query["next"], isWrong: false, hasLostForm: query["form"] == "lost"))
        case ("sign-in", true): return try await signIn(form)
        case ("enter", true): return try await makeLink(request)
        case ("enter", false): return try await enter(query)
        case ("sign-out", true): return redirect(to: "/sign-in", cookie: "\(cookieName)=; Max-Age=0")
        default: break
        }
        guard let token = session(of: request),
            let administrator = try await administration.owner(ofToken: token, operator: operatorToken)
        else {
            let next = (isChange ? request.previousPath : request.head.path) ?? "/"
            return .redirect(to: "/sign-in?next=\(Form.encoded(next))\(isChange ? "&form=lost" : "")")
        }
        let state = PageState(
            administrator: administrator, query: query, form: form, now: settings.now(), publicURL: settings.address())
        var context = RequestContext(dashboard: self, state: state)
        return try await context.respond(to: path, isChange: isChange)
    }

    private func form(of request: Request) async throws -> Form {
        // A form of another site would bring the visitor's cookie with it, in browsers that don't know SameSite. Behind a
        // proxy the host may have another name here, so what the browser says itself comes first.
        let isOwn =
            if let site = request.headers[.secFetchSite] {
                site == "same-origin" || site == "none"
            } else if let origin = request.headers[.origin] {
                origin.split(separator: "/").last.map(String.init) == request.head.authority
            } else {
                true
            }
        guard isOwn else { throw AdminProblem(.forbidden, "The form was sent from another site.") }
        let body = try await request.body.collect(upTo: Self.bodyByteCountMax)
        return Form(String(buffer: body))
    }

    // MARK: Signing in

    private var cookieName: String { settings.isSecure ? "__Host-laurel" : "laurel" }

    private func session(of request: Request) -> String? {
        for field in request.headers[values: .cookie] {
            for cookie in field.split(separator: ";") {
                let pair = cookie.split(separator: "=", maxSplits: 1)
                guard pair.count == 2, pair[0].drop(while: { $0 == " " }) == cookieName else { continue }
                if let token = sessions.token(of: String(pair[1]), at: settings.now()) { return token }
            }
        }
        return nil
    }

    private func signIn(_ form: Form) async throws -> Response {
        let token = form["token"]?.split(whereSeparator: \.isWhitespace).joined() ?? ""
        guard try await administration.owner(ofToken: token, operator: operatorToken) != nil else {
            return .page(signInPage(next: form["next"], isWrong: true), status: 403)
        }
        return welcome(token, next: form["next"])
    }

    /// Makes a link for somebody who has a token: `laurel dashboard` asks for it.
    private func makeLink(_ request: Request) async throws -> Response {
        let header = request.headers[.authorization] ?? ""
        let token = header.hasPrefix("Bearer ") ? String(header.dropFirst(7)) : ""
        guard try await administration.owner(ofToken: token, operator: operatorToken) != nil else {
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
        let path = signInPath(for: token, lifetime: .seconds(60))
        return Response(
            status: .created, headers: [.contentType: "text/plain; charset=utf-8"],
            body: ResponseBody(byteBuffer: ByteBuffer(string: path)))
    }

    private func enter(_ query: Form) async throws -> Response {
        guard let code = query["code"], let token = sessions.token(ofLink: code, at: settings.now()) else {
            throw AdminProblem(
                .forbidden,
                "The link was used before, or is too old. laurel dashboard prints a new one. "
                    + "Or go to the first page, and sign in with a token.")
        }
        return welcome(token, next: nil)
    }

    private func welcome(_ token: String, next: String?) -> Response {
        let cookie = sessions.cookie(for: token, at: settings.now())
        // Browsers leave out line feeds and tabs, and read backslashes as slashes.
        let isOwn =
            next.map { next in
                next.hasPrefix("/") && !next.hasPrefix("//")
                    && next.utf8.allSatisfy { (0x21...0x7E).contains($0) && $0 != UInt8(ascii: "\\") }
            } ?? false
        return redirect(
            to: isOwn ? next! : "/", cookie: "\(cookieName)=\(cookie); Max-Age=\(Sessions.lifetime.components.seconds)")
    }

    // MARK: Answers

    private func redirect(to address: String, cookie: String) -> Response {
        var response = Response.redirect(to: address)
        response.headers[.setCookie] =
            "\(cookie); Path=/; HttpOnly; SameSite=Strict\(settings.isSecure ? "; Secure" : "")"
        return response
    }

    private func asset(_ path: [String]) throws -> Response {
        guard path.count == 3, let text = PageFile.text(of: path[2]) else { throw AdminProblem.notFound }
        let isCurrent = "/assets/\(path[1])" == PageFile.path
        return Response(
            status: .ok,
            headers: [
                .contentType: PageFile.contentType(of: path[2]), .xContentTypeOptions: "nosniff",
                .cacheControl: isCurrent ? "public, max-age=31536000, immutable" : "no-store",
            ], body: ResponseBody(byteBuffer: ByteBuffer(string: text)))
    }

    func log(_ problem: AdminProblem, of error: any Error) {
        guard problem.code.status >= 500 else { return }
        logger.warning("a page of the dashboard failed: \(type(of: error)) \(problem.detail)")
    }
}

extension Request {
    /// The page that has the form, with its query.
    fileprivate var previousPath: String? {
        let parts = headers[.referer]?.split(separator: "/", maxSplits: 3, omittingEmptySubsequences: false) ?? []
        return parts.count == 4 ? "/" + parts[3] : nil
    }
}

extension HTTPField.Name {
    static let referrerPolicy = Self("Referrer-Policy")!
    static let secFetchSite = Self("Sec-Fetch-Site")!
}
