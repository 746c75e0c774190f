import Documentation
import Formats
import HTTPTypes
import HummingbirdCore
import NIOCore
import UseCases

/// A page of the documentation, to which errors link. It is rendered for each request, since there are few; the HTTP
/// API caches its pages.
func document(at path: String, for request: Request) async throws -> Response {
    let address = String(path.dropFirst())
    let isHTML = request.headers[.accept]?.contains("text/html") ?? false
    let (type, bytes): (String, [UInt8])
    switch Manual.embedded.resource(at: address, acceptsHTML: isHTML) {
    case nil: throw AdminProblem(.notFound, "The documentation has no such page.")
    case .redirect(let target)?:
        return Response(status: .permanentRedirect, headers: [.location: target, .vary: "Accept"])
    case .search?:
        let page = await SearchPage.shared.html(queryString: request.uri.query ?? "")
        (type, bytes) = (Manual.htmlType, Array(page.utf8))
    case .page(let file)?: (type, bytes) = (Manual.htmlType, Array(Manual.embedded.html(of: file).utf8))
    case .file(let file)?: (type, bytes) = (file.contentType, file.bytes)
    }
    var headers: HTTPFields = [
        .contentType: type, .contentSecurityPolicy: Manual.policy(of: type), .xContentTypeOptions: "nosniff",
        .acceptRanges: "bytes",
    ]
    switch RequestedPart(request.method == .get ? request.headers[.range] : nil, of: bytes.count) {
    case .all: return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(bytes: bytes)))
    case .nothing:
        headers[.contentRange] = "bytes */\(bytes.count)"
        return Response(status: .rangeNotSatisfiable, headers: headers)
    case .bytes(let range):
        headers[.contentRange] = "bytes \(range.lowerBound)-\(range.upperBound - 1)/\(bytes.count)"
        return Response(
            status: .partialContent, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(bytes: bytes[range])))
    }
}
