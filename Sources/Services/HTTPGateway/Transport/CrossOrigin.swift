import Admission
import HTTPTypes

/// Which web pages may read answers (CORS). Browsers enforce it.
///
/// It doesn't protect against other clients; the key does. The API never uses credentials that a browser sends by
/// itself.
package struct CrossOrigin: Sendable {
    /// The origins that a project allows, such as `https://game.example`; `*` for all. Called for each request of a
    /// page, so it must be fast.
    package var origins: @Sendable (_ project: String) -> [String]
    /// Whether any project allows an origin. A browser asks before it sends the key, so the project isn't known yet.
    package var isKnownOrigin: @Sendable (_ origin: String) -> Bool
    /// Reports an origin that isn't allowed, with the project if it is known.
    package var didRefuse: @Sendable (_ origin: String, _ project: String?) -> Void = { _, _ in }

    package init(
        origins: @escaping @Sendable (_ project: String) -> [String],
        isKnownOrigin: @escaping @Sendable (_ origin: String) -> Bool
    ) {
        self.origins = origins
        self.isKnownOrigin = isKnownOrigin
    }

    /// The answer to a preflight request, by which a browser asks for permission; nil for other requests.
    func preflight(_ request: Request) -> Response? {
        guard request.method == .options, let origin = request.headers.value(of: .origin),
            request.headers.contains(.accessControlRequestMethod)
        else { return nil }
        let path = request.target.prefix { $0 != "?" }
        // No route has this method, so the result lists all others.
        guard case .otherMethods(var methods) = Route.find(.options, path) else { return nil }
        var response = Response(status: .noContent)
        response.headers[.vary] = "Origin, Access-Control-Request-Method, Access-Control-Request-Headers"
        if !isKnownOrigin(origin) {
            // Reads and sign-ins go ahead, so that their key tells whose page this is. The page can't read the response.
            // Browsers don't check the allowed methods for POST, so a path that has both GET and POST stays closed.
            let isRead = request.headers.value(of: .accessControlRequestMethod) == "GET" && !methods.contains(.post)
            guard isRead || request.target == "/v1/sessions" else {
                didRefuse(origin, nil)
                return response
            }
            methods = [isRead ? .get : .post]
        }
        response.headers[.accessControlAllowOrigin] = origin
        response.headers[.accessControlAllowMethods] = methods.map(\.rawValue).joined(separator: ", ")
        response.headers[.accessControlAllowHeaders] = Self.allowedHeaders
        response.headers[.accessControlMaxAge] = "600"
        return response
    }

    /// Adds the headers that let a page read the answer. If the project isn't known, as with a wrong key, any known
    /// origin may: the page should learn what is wrong.
    func complete(_ response: inout Response, for request: Request, project: String?) {
        guard request.method != .options else { return }
        // Also if the request isn't from a page.
        response.dependsOnOrigin = true
        guard let origin = request.headers.value(of: .origin) else { return }
        guard isAllowed(origin, project) else {
            if let project { noteRefused(origin, in: project, fetchSite: request.headers.value(of: Self.fetchSite)) }
            return
        }
        response.headers[.accessControlAllowOrigin] = origin
        response.headers[.accessControlExposeHeaders] = Self.exposedHeaders.description
    }

    /// The last result of matching an origin against a list. Matching wildcards allocates.
    struct Decision {
        fileprivate var origin = ""
        fileprivate var listed: [String] = []
        fileprivate var isAllowed = false
    }

    func allows(_ origin: UnsafeRawBufferPointer, in project: String, last: inout Decision) -> Bool {
        let listed = origins(project)
        if listed != last.listed || !origin.equals(text: last.origin) {
            let text = origin.text
            last = Decision(origin: text, listed: listed, isAllowed: OriginPatterns.allow(text) { listed.contains($0) })
        }
        return last.isAllowed
    }

    /// Pages of this server also send their origin, but need no permission.
    func noteRefused(_ origin: String, in project: String, fetchSite: String?) {
        if fetchSite != "same-origin" { didRefuse(origin, project) }
    }

    private func isAllowed(_ origin: String, _ project: String?) -> Bool {
        guard let project else { return isKnownOrigin(origin) }
        let listed = origins(project)
        return OriginPatterns.allow(origin) { listed.contains($0) }
    }

    private static let fetchSite = HTTPField.Name("Sec-Fetch-Site")!
    private static let allowedHeaders =
        "Accept, Authorization, Content-Encoding, Content-Type, Idempotency-Age, Idempotency-Key, If-Match, "
        + "Laurel-Project, Laurel-Signature, Prefer, X-Api-Key, X-Request-Id, baggage, traceparent, tracestate"
    static let exposedHeaders: StaticString = """
        ETag, RateLimit, RateLimit-Policy, RateLimit-Limit, RateLimit-Remaining, RateLimit-Reset, Retry-After, \
        X-Request-Id, Idempotency-Replayed, Laurel-Age
        """
}
