import HTTPTypes
import HummingbirdCore
import NIOCore
import PageParts

extension Response {
    static func redirect(to address: String) -> Response { Response(status: .seeOther, headers: [.location: address]) }

    private static let policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
        + "form-action 'self'; frame-ancestors 'none'; base-uri 'none'"

    /// - Parameter frames: addresses of other sites whose pages it shows
    static func page(_ page: HTML, status: Int = 200, frames: [String] = []) -> Response {
        // Scheme and host.
        let origins = Set(frames.map { $0.split(whereSeparator: "/?#".contains).prefix(2).joined(separator: "//") })
        let policy = Self.policy + (frames.isEmpty ? "" : "; frame-src \(origins.sorted().joined(separator: " "))")
        return Response(
            status: .init(code: status),
            headers: [
                .contentType: "text/html; charset=utf-8", .contentSecurityPolicy: policy,
                .xContentTypeOptions: "nosniff", .referrerPolicy: "same-origin",
            ], body: ResponseBody(byteBuffer: ByteBuffer(string: page.text)))
    }

    /// - Parameter name: of letters, digits, points, hyphens and underscores
    static func download(_ bytes: [UInt8], type: String, as name: String) -> Response {
        Response(
            status: .ok,
            headers: [
                .contentType: type, .contentDisposition: "attachment; filename=\"\(name)\"",
                .xContentTypeOptions: "nosniff",
            ], body: ResponseBody(byteBuffer: ByteBuffer(bytes: bytes)))
    }
}
