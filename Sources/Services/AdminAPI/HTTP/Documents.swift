import Documentation
import HTTPConventions
import HTTPTypes
import Hummingbird
import NIOCore
import UseCases

/// A page of the documentation, to which errors link. It is rendered for each request, since there are few; the HTTP
/// API caches its pages.
func document(at path: String, for request: Request) throws -> Response {
    let address = String(path.dropFirst())
    let isHTML = request.headers[.accept]?.contains("text/html") ?? false
    let (type, bytes): (String, [UInt8])
    switch Manual.embedded.place(at: address) {
    case nil, .welcome?: throw AdminProblem(.notFound, "The documentation has no such page.")
    case .moved(let address)?: return Response(status: .permanentRedirect, headers: [.location: address])
    case .page(let file)? where isHTML:
        (type, bytes) = ("text/html; charset=utf-8", Array(Manual.embedded.html(of: file).utf8))
    case .page(let file)?, .file(let file)?: (type, bytes) = (Manual.contentType(of: address), file.bytes)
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
