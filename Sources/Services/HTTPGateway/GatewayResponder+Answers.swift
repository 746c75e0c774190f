import Tenancy
import Formats
import HTTPServing
import HTTPTypes
import HummingbirdCore
import Leaderboards
import NIOCore
import NIOHTTP1
import NodeCalls
import ShardModel

/// Reads bodies and writes answers.
extension GatewayResponder {
    func answer(_ problem: Problem, _ requestID: String) -> Response {
        var writer = JSONWriter()
        writer.problem(problem, requestID: requestID, documentation: errorPage)
        var headers = problem.headers
        headers[.contentType] = "application/problem+json"
        if let retryAfter = problem.retryAfter { headers[.retryAfter] = String(retryAfter) }
        var response = Response(
            status: .init(code: problem.code.status), headers: headers, body: .complete(writer.buffer))
        (response.requestID, response.isPrivate) = (requestID, true)
        return response
    }

    /// The answer to bytes that aren't a valid request, which never get past the connection.
    func refusal(_ malformation: Malformation) -> (headers: HTTPHeaders, body: ByteBuffer) {
        let requestID = requestIDs.next()
        var writer = JSONWriter()
        let problem = Problem(
            malformation.isInTarget ? .invalidPath : .malformedRequest,
            "\(malformation.detail) The connection is closed.")
        writer.problem(problem, requestID: requestID, documentation: errorPage)
        let headers: HTTPHeaders = [
            "content-type": "application/problem+json", "cache-control": "no-store", "x-request-id": requestID,
        ]
        return (headers, writer.buffer)
    }

    /// The answer to an HTTP/2 request whose fields weren't kept.
    func refusalOfLargeHead() -> Response {
        let detail =
            "The path, query and headers may have at most \(configuration.listener.limits.headerByteCountMax) bytes together."
        return answer(Problem(.headersTooLarge, detail), requestIDs.next())
    }

    /// A whole JSON document.
    func answer(_ writer: borrowing JSONWriter, status: HTTPResponse.Status = .ok, headers: HTTPFields = [:])
        -> Response
    {
        var all = Self.ofJSON
        if !headers.isEmpty { all.append(contentsOf: headers) }
        return Response(status: status, headers: all, body: .complete(writer.buffer))
    }

    /// An object that ends with the position in the log that it reflects.
    func answer(at position: LogPosition, _ members: (inout JSONWriter) -> Void) -> Response {
        answer {
            members(&$0)
            $0.member("position", position)
        }
    }

    func answer(status: HTTPResponse.Status = .ok, headers: HTTPFields = [:], members: (inout JSONWriter) -> Void)
        -> Response
    {
        var writer = JSONWriter()
        writer.object(members)
        return answer(writer, status: status, headers: headers)
    }

    func answer(json: JSONValue, status: HTTPResponse.Status = .ok, headers: HTTPFields = [:]) -> Response {
        var writer = JSONWriter()
        writer.value(json)
        return answer(writer, status: status, headers: headers)
    }

    private static let ofJSON: HTTPFields = [.contentType: "application/json"]

    func body(of inquiry: Inquiry, types: [String]) async throws -> ByteBuffer {
        try check(inquiry.request, types: types)
        return try await body(of: inquiry)
    }

    func bodyTooLarge(_ withAttachment: Bool) -> Problem {
        let extra =
            withAttachment
            ? " A single score may add an attachment of up to \(EntryAttachment.byteCountMax) bytes." : ""
        return Problem(.bodyTooLarge, "A body may have at most \(configuration.bodyByteCountMax) bytes." + extra)
    }

    /// The whole body.
    func body(of inquiry: Inquiry, withAttachment: Bool = false) async throws -> ByteBuffer {
        let request = inquiry.request
        let countMax = configuration.bodyByteCountMax + (withAttachment ? AttachmentField.bodyAllowance : 0)
        let declared =
            inquiry.context.body?.readableBytes ?? request.headers.value(of: .contentLength).flatMap { Int($0) }
        if let declared, declared > countMax { throw bodyTooLarge(withAttachment) }
        if let arrived = inquiry.context.body { return arrived }
        var iterator = request.body.makeAsyncIterator()
        // Small bodies arrive in one piece, which is used without a copy.
        guard var body = try await iterator.next() else { return ByteBuffer() }
        let charge = body.readableBytes == declared ? nil : BodyCharge(inquiry)
        try charge?.hold(body.capacity)
        while var next = try await iterator.next() {
            if body.readableBytes + next.readableBytes > countMax { throw bodyTooLarge(withAttachment) }
            body.writeBuffer(&next)
            try charge?.hold(body.capacity)
        }
        if body.readableBytes > countMax { throw bodyTooLarge(withAttachment) }
        if inquiry.caller.userName != nil { try await confirmAccount(of: inquiry) }
        return body
    }

    func check(_ request: Request, types: [String]) throws(Problem) {
        let type = request.headers.value(of: .contentType)
        if let type, types.contains(where: { isMediaType(type, $0) }) { return }
        throw Problem(.unsupportedMediaType, "Content-Type must be \(types.joined(separator: " or ")).")
    }

    /// Whether a header has the media type `type`, with or without parameters such as a charset.
    func isMediaType(_ header: String, _ type: String) -> Bool {
        if header == type { return true }
        let name = header.prefix { $0 != ";" }
        return name.drop { $0 == " " }.lowercased().split(separator: " ").first.map { $0 == type } ?? false
    }
}

extension GatewayResponder {
    static let healthRoutes = [
        Route.unauthenticated(.get, "/healthz") { gateway, _, _, _ in try gateway.healthz() },
        Route.unauthenticated(.get, "/readyz") { gateway, _, _, _ in try await gateway.readyz() },
    ]

    private func requireProgress() throws {
        if configuration.isStuck() {
            throw Problem(.unavailable, "The node is stuck. Its log says where.", retryAfter: 5)
        }
    }

    /// The installation that has taken this one's place would pay the prize again.
    func requireAuthorityOverPrizes() async throws {
        let standing = await service.readiness()
        if standing.isSuperseded { throw Problem(.unavailable, "The node is \(standing.text).", retryAfter: 5) }
    }

    func healthz() throws -> Response {
        try requireProgress()
        return answer { $0.member("status", "ok") }
    }

    func readyz() async throws -> Response {
        try requireProgress()
        let standing = await service.readiness()
        switch standing {
        case .ready:
            return answer { $0.member("status", "ready") }
        case .starting(let progress): throw Problem(.unavailable, "The node is starting: \(progress)", retryAfter: 1)
        case .cutOff, .replaced, .duplicate, .stopping:
            throw Problem(.unavailable, "The node is \(standing.text).", retryAfter: 5)
        case .failed(let reason): throw Problem(.unavailable, "The node has failed: \(reason)", retryAfter: 30)
        }
    }
}

extension Problem {
    /// The path exists, but not with this method. A path that has GET also has HEAD.
    init(allowing methods: [HTTPRequest.Method]) {
        self.init(.methodNotAllowed, "The header Allow lists the methods of this path.")
        let names = methods.flatMap { $0 == .get ? ["GET", "HEAD"] : [$0.rawValue] }
        headers[.allow] = names.joined(separator: ", ")
    }
}

extension HTTPField.Name {
    static let idempotencyKey = Self("Idempotency-Key")!
    static let prefer = Self("Prefer")!
    static let idempotencyAge = Self("Idempotency-Age")!
    static let idempotencyReplayed = Self("Idempotency-Replayed")!
    /// The greatest age that an answer can have, in milliseconds.
    static let laurelAge = Self("Laurel-Age")!
}

extension HTTPFields {
    /// The same as `self[name]`: the value of a field, or a list if the name occurs several times. The subscript builds
    /// a new string even for a single value, and each request needs half a dozen fields.
    func value(of name: HTTPField.Name) -> String? {
        guard contains(name) else { return nil }
        let values = self[values: name]
        return values.count == 1 ? values[0] : values.joined(separator: ", ")
    }
}

/// Whether it has 1 to 128 visible ASCII characters.
func isIdempotencyKey(_ key: UnsafeRawBufferPointer) -> Bool {
    (1...128).contains(key.count) && key.endOfASCII(lowest: 0x21) == key.count
}

/// A request's `Idempotency-Key`.
func idempotencyKey(_ headers: HTTPFields) throws(Problem) -> String? {
    guard var key = headers.value(of: .idempotencyKey) else { return nil }
    guard key.withUTF8({ isIdempotencyKey(UnsafeRawBufferPointer($0)) }) else {
        throw Problem(.invalidHeader, at: "Idempotency-Key", "A key has 1 to 128 visible ASCII characters.")
    }
    return key
}
