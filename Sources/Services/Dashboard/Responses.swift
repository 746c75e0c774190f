import Formats
import HTTPTypes
import HummingbirdCore
import NIOCore
import PageParts
import UseCases

extension Response {
    static func redirect(to address: String) -> Response { Response(status: .seeOther, headers: [.location: address]) }

    /// - Parameters:
    ///   - frames: addresses of other sites whose pages it shows
    ///   - formTargets: addresses of other sites to which its forms redirect
    static func page(_ page: HTML, status: Int = 200, frames: [String] = [], formTargets: [String] = []) -> Response {
        let policy =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
            + "form-action 'self'\(origins(of: formTargets)); frame-ancestors 'none'; base-uri 'none'"
            + (frames.isEmpty ? "" : "; frame-src\(origins(of: frames))")
        return Response(
            status: .init(code: status),
            headers: [
                .contentType: "text/html; charset=utf-8", .contentSecurityPolicy: policy,
                .xContentTypeOptions: "nosniff", .referrerPolicy: "same-origin", .openerPolicy: "same-origin",
            ], body: ResponseBody(byteBuffer: ByteBuffer(string: page.text)))
    }

    /// Scheme and host of each address, after a space.
    private static func origins(of addresses: [String]) -> String {
        let origins = addresses.map { $0.split(whereSeparator: "/?#".contains).prefix(2).joined(separator: "//") }
        return Set(origins).sorted().map { " \($0)" }.joined()
    }

    /// The same page with the problem's status.
    func refusing(with problem: AdminProblem) -> Response {
        var response = self
        response.status = .init(code: problem.code.status)
        response.headers[.retryAfter] = problem.retryAfter.map { "\($0)" }
        return response
    }

    /// - Parameter name: of letters, digits, points, hyphens and underscores
    static func download(_ bytes: [UInt8], type: String, as name: String) -> Response {
        download(ResponseBody(byteBuffer: ByteBuffer(bytes: bytes)), type: type, as: name)
    }

    static func download(_ body: ResponseBody, type: String, as name: String) -> Response {
        let headers: HTTPFields = [
            .contentType: type, .contentDisposition: "attachment; filename=\"\(name)\"",
            .xContentTypeOptions: "nosniff",
        ]
        return Response(status: .ok, headers: headers, body: body)
    }
}
