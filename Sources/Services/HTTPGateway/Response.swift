import Formats
import HTTPTypes
import HummingbirdCore
import NIOCore
import NIOHTTP1

/// An answer. Most are complete, and then their bytes can be taken at once; Hummingbird's own type only writes them in
/// a task.
struct Response: Sendable {
    var status: HTTPResponse.Status
    /// All but those that nearly every answer has, which stand below: lists of fields take time.
    var headers: HTTPFields
    var body: ResponseBody { didSet { length = body.byteCount } }
    /// `Content-Length`. For HEAD it is that of the whole answer.
    private(set) var length: Int?
    /// `X-Request-Id`
    var requestID: String?
    /// Only the key says which project an answer is about. For requests with `Authorization` caches know by themselves
    /// that the answer is private (RFC 9111, 3.5); with the other headers they don't. `Vary` is for caches that are
    /// configured to ignore `Cache-Control`.
    var isPrivate = false
    /// So that a cache doesn't give an answer that no page may read to a page.
    var dependsOnOrigin = false

    init(status: HTTPResponse.Status, headers: HTTPFields = [:], body: ResponseBody = .complete(ByteBuffer())) {
        self.status = status
        self.headers = headers
        self.body = body
        length = body.byteCount
    }

    /// The same without its body, for HEAD.
    var withoutBody: Response {
        var response = self
        response.body = .complete(ByteBuffer())
        response.length = length
        return response
    }

    /// What `Vary` says of private answers.
    static var privateVariants: StaticString { "Authorization, X-Api-Key, Laurel-Project" }
    fileprivate static let privateVariantsText = privateVariants.description

    var allHeaders: HTTPFields {
        var all = headers
        if let length { all.append(HTTPField(name: .contentLength, value: String(length))) }
        if let requestID { all.append(HTTPField(name: .requestID, value: requestID)) }
        if isPrivate {
            all.append(HTTPField(name: .cacheControl, value: "no-store"))
            all.append(HTTPField(name: .vary, value: Self.privateVariantsText))
        }
        if dependsOnOrigin { all.append(HTTPField(name: .vary, value: "Origin")) }
        return all
    }
}

extension ByteBuffer {
    /// Writes the head of an answer, with the same fields as `allHeaders`.
    mutating func writeHead(of response: Response, date: UnsafeRawBufferPointer, isLast: Bool) {
        if response.status == .ok {
            writeStaticString("HTTP/1.1 200 OK\r\n")
        } else {
            // Knows the usual phrases.
            let status = HTTPResponseStatus(
                statusCode: response.status.code, reasonPhrase: response.status.reasonPhrase)
            writeString("HTTP/1.1 \(status.code) \(status.reasonPhrase)\r\n")
        }
        for field in response.headers { write(field.name.rawName, field.value) }
        if let length = response.length, response.status.mayHaveBody { write("Content-Length", String(length)) }
        if let requestID = response.requestID { write("X-Request-Id", requestID) }
        if response.isPrivate {
            writeStaticString("Cache-Control: no-store\r\n")
            write("Vary", Response.privateVariantsText)
        }
        if response.dependsOnOrigin { writeStaticString("Vary: Origin\r\n") }
        // The body lasts as long as the connection.
        if case .live = response.body { writeStaticString("Connection: close\r\n") }
        writeStaticString("Date: ")
        writeBytes(date)
        writeStaticString(isLast ? "\r\nconnection: close\r\n\r\n" : "\r\n\r\n")
    }

    private mutating func write(_ name: String, _ value: String) {
        writeString(name)
        writeStaticString(": ")
        writeString(value)
        writeStaticString("\r\n")
    }
}

extension HTTPResponse.Status {
    fileprivate var mayHaveBody: Bool { kind != .informational && self != .noContent && self != .notModified }
}

enum ResponseBody: Sendable {
    case complete(ByteBuffer)
    /// Written while the request is carried out.
    case stream(@concurrent @Sendable (inout any ResponseBodyWriter) async throws -> Void)
    /// Events, as long as the client watches.
    case live(LiveStream)

    /// Nil if it isn't complete.
    var byteCount: Int? { if case .complete(let bytes) = self { bytes.readableBytes } else { nil } }
}

extension HummingbirdCore.Response {
    init(_ response: Response) {
        let body: HummingbirdCore.ResponseBody =
            switch response.body {
            case .complete(let bytes): .init(byteBuffer: bytes)
            case .stream(let write): .init(write)
            case .live(let stream): .init { try await stream.write(to: &$0) }
            }
        self.init(status: response.status, headers: response.allHeaders, body: body)
    }
}
