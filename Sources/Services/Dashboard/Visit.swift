import AdminUseCases
import Admission
import Formats
import HTTPTypes
import HummingbirdCore
import Leaderboards
import NIOCore
import PageParts
import UseCases

/// A browser's request before authentication. Pages that need no session get it instead of a `RequestContext`.
struct Visit: Sendable {
    let dashboard: DashboardResponder
    let request: Request
    /// The client's address, behind any trusted proxies.
    let address: IPAddress?
    /// The payer of a visit that has no tenant.
    var site: String { address?.site.description ?? "" }
    let query: Form
    var form = Form()
    /// Why the submitted form was refused, when its page is shown again.
    var refusal: AdminProblem?

    private static let formByteCountMax = 64 << 10

    var settings: DashboardResponder.Settings { dashboard.settings }
    var admin: Administration { dashboard.administration }
    var isChange: Bool { request.method == .post }
    var isUpload: Bool { isChange && request.headers[.contentType]?.hasPrefix("multipart/form-data") == true }

    /// Where to go after signing in. Always a path of this site.
    var next: String { Self.localPath(form["next"] ?? query["next"]) }

    /// The secret of a mailed link, which its page's form sends again.
    var linkCode: String { form["code"] ?? query["code"] ?? "" }

    static func localPath(_ text: String?) -> String {
        // Browsers leave out line feeds and tabs, and read backslashes as slashes.
        guard let text, text.hasPrefix("/"), !text.hasPrefix("//"),
            text.utf8.allSatisfy({ (0x21...0x7E).contains($0) && $0 != UInt8(ascii: "\\") })
        else { return "/" }
        return text
    }

    /// Refuses forms from other sites. An upload's body is left to its page, and its fields are in the query.
    mutating func readForm() async throws {
        // Behind a proxy the host may have another name here, so what the browser says itself comes first.
        let isOwn =
            if let site = request.headers[.secFetchSite] {
                site == "same-origin" || site == "none"
            } else if let origin = request.headers[.origin] {
                origin == settings.dashboardURL()
                    || origin.split(separator: "/").last.map(String.init) == request.head.authority
            } else {
                true
            }
        guard isOwn else { throw AdminProblem(.forbidden, "The form was sent from another site.") }
        let tooLarge = AdminProblem(.bodyTooLarge, "The form exceeds the limit of \(Self.formByteCountMax >> 10) KiB.")
        let length = ClientNumber.opaque(request.headers[.contentLength], as: Int.self) ?? 0
        guard isUpload || length <= Self.formByteCountMax else { throw tooLarge }
        do {
            form = isUpload ? query : Form(String(buffer: try await request.body.collect(upTo: Self.formByteCountMax)))
        } catch is NIOTooManyBytesError {
            throw tooLarge
        }
    }

    /// - Parameter purpose: nil for the session's cookie
    func cookie(_ purpose: String? = nil) -> String? {
        let prefix = cookieName(purpose) + "="
        let cookies = request.headers[values: .cookie].flatMap { $0.split(separator: ";") }
        let found = cookies.map { $0.drop { $0 == " " } }.first { $0.hasPrefix(prefix) }
        return found.map { String($0.dropFirst(prefix.count)) }
    }

    /// A lifetime of zero deletes the cookie.
    func setCookie(_ purpose: String?, _ value: String, lifetime: Duration, in response: inout Response) {
        // Lax, so that a link from webmail or a payment page arrives signed in.
        let flags = "Path=/; HttpOnly; SameSite=Lax\(settings.isSecure ? "; Secure" : "")"
        let text = "\(cookieName(purpose))=\(value); Max-Age=\(lifetime.components.seconds); \(flags)"
        response.headers.append(HTTPField(name: .setCookie, value: text))
    }

    private func cookieName(_ purpose: String?) -> String {
        (settings.isSecure ? "__Host-laurel" : "laurel") + (purpose.map { "-\($0)" } ?? "")
    }
}

extension HTTPField.Name {
    static let openerPolicy = Self("Cross-Origin-Opener-Policy")!
    static let referrerPolicy = Self("Referrer-Policy")!
    static let secFetchSite = Self("Sec-Fetch-Site")!
}
