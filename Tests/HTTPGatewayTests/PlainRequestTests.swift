import AccessSupport
import ControlPlane
import HTTPTypes
import NIOCore
import NIOEmbedded
import NodeCalls
import Synchronization
import TestSupport
import Testing

@testable import HTTPGateway
@testable import HTTPServing

/// Requests that are answered without Hummingbird.
@Suite struct PlainRequestTests {
    private static func request(
        _ target: String, _ body: String? = nil, method: String? = nil, key: String = Gateway.key.text,
        _ lines: [String] = []
    ) -> String {
        let method = method ?? (body == nil ? "GET" : "POST")
        var head = ["\(method) \(target) HTTP/1.1", "Host: x", "X-Api-Key: \(key)"]
        if let body { head += ["Content-Type: application/json", "Content-Length: \(body.utf8.count)"] }
        return (head + lines).joined(separator: "\r\n") + "\r\n\r\n" + (body ?? "")
    }

    private static let last = "GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"

    /// Something that a client might send, right or wrong.
    private static func someRequest(_ random: inout SplitMix64, number: Int) -> String {
        let board = ["a", "b", "none", "%C3%A9"][random.below(4)]
        let user = "user-\(random.below(5))"
        let id = ["X-Request-Id: request-\(number)"]
        switch random.below(14) {
        case 0: return request("/v1/leaderboards/\(board)/top?limit=\(random.below(4))", id)
        case 1: return request("/v1/leaderboards/\(board)/rank/\(user)", id)
        case 2: return request("/v1/leaderboards/\(board)/around/\(user)?radius=1", id)
        case 3: return request("/v1/leaderboards/\(board)/ranks", #"{"users":["\#(user)","other"]}"#, id)
        case 4: return request("/v1/leaderboards", id)
        case 5: return request("/v1/leaderboards/\(board)", nil, method: "HEAD", id)
        case 6: return request("/v1/leaderboards/\(board)/top", nil, key: "wrong", id)
        case 7: return request("/v1/scores/update", #"{"leaderboard":"a","user":"#, id)
        case 8: return request("/v1/nothing", nil, method: "PUT", id)
        case 9: return request("/v1/leaderboards/\(board)/entries/\(user)", nil, method: "DELETE", id)
        case 10:
            let updates = (0..<random.below(40)).map {
                #"{"leaderboard":"\#(board)","user":"user-\#($0)","score":\#(random.below(9))}"#
            }
            return request(
                "/v1/scores/update", #"{"updates":[\#(updates.joined(separator: ","))]}"#,
                id + ["Accept-Encoding: gzip"])
        default:
            let score = #"{"leaderboard":"\#(board)","user":"\#(user)","score":\#(random.below(100))}"#
            return request("/v1/scores/update", score, id + ["Idempotency-Key: key-\(random.below(200))"])
        }
    }

    private static func request(_ target: String, _ lines: [String]) -> String { request(target, nil, lines) }
    private static func request(_ target: String, _ body: String, _ lines: [String]) -> String {
        request(target, body, method: nil, lines)
    }

    /// Without what may differ between two answers to the same request.
    private func comparable(_ answers: String) -> [String] {
        answers.split(separator: "\r\n", omittingEmptySubsequences: false)
            .filter { !$0.lowercased().hasPrefix("date: ") && $0.lowercased() != "connection: close" }
            .joined(separator: "\n").split(separator: "HTTP/1.1 ").map(String.init)
    }

    @Test("They get the same answers as through Hummingbird", arguments: 1...4 as ClosedRange<UInt64>)
    func differential(seed: UInt64) async throws {
        var random = SplitMix64(seed: seed)
        let requests = (0..<60).map { Self.someRequest(&random, number: $0) }
        let (direct, passedOn) = (Gateway(), Gateway())
        let together = try await direct.run { client in
            for board in ["a", "b"] { try await client.createSum(board) }
            return try await rawExchange(client.port, requests.joined() + Self.last)
        }
        let apart = try await passedOn.run { client in
            for board in ["a", "b"] { try await client.createSum(board) }
            var answers = ""
            for request in requests {
                // Only the parser reads a list of options.
                let lastOne = request.replacing("Host: x\r\n", with: "Host: x\r\nConnection: close, te\r\n")
                answers += try await rawExchange(client.port, lastOne)
            }
            return try await answers + rawExchange(client.port, Self.last)
        }
        let (found, expected) = (comparable(together), comparable(apart))
        #expect(found.count == requests.count + 1 && expected.count == requests.count + 1)
        for (request, answers) in zip(requests, zip(found, expected)) {
            #expect(answers.0 == answers.1, "\(request)")
        }
        #expect(direct.service.submissions.count == passedOn.service.submissions.count)
        #expect(direct.service.submissions.count > 20)
    }

    @Test("Answers come in the order of the requests, whoever answers them", arguments: 1...4 as ClosedRange<UInt64>)
    func order(seed: UInt64) async throws {
        var random = SplitMix64(seed: seed)
        let requests = (0..<40).map { number -> String in
            let id = ["X-Request-Id: request-\(number)."]
            // Documents and uploads are Hummingbird's.
            switch random.below(3) {
            case 0: return Self.request("/healthz", id)
            case 1:
                return Self.request("/v1/scores/bulk", #"{"leaderboard":"a","user":"bob","score":1}"#, id)
                    .replacing("application/json", with: "application/x-ndjson")
            default: return Self.request("/v1/leaderboards/a/top", id)
            }
        }
        try await Gateway().run { client in
            try await client.createSum("a")
            let port = client.port
            for byteCount in [Int.max, 700, 90] {
                let text = try await rawPieces(port, requests.joined() + Self.last, byteCount: byteCount)
                let ids = text.matches(of: /(?i)x-request-id: request-(\d+)\./).compactMap { Int($0.1) }
                #expect(ids == Array(0..<40), "\(byteCount) bytes at a time")
            }
        }
    }

    @Test("A client that closes its side after the last request gets all answers")
    func halfClosed() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let request = Self.request("/v1/leaderboards/a/top")
            let text = try await rawHalfClosed(client.port, String(repeating: request, count: 30))
            #expect(text.ranges(of: "HTTP/1.1 200 OK\r\n").count == 30, "\(text)")
        }
    }

    /// It knows no key, so every request ends on the general path.
    private static func handler(on eventLoop: any EventLoop, general: @escaping ExchangePool.GeneralPath)
        -> PlainRequestHandler
    {
        let configuration = HTTPConfiguration()
        let gateway = GatewayResponder(
            configuration: configuration, service: FakeService(), gatekeeper: AccessPlace().gatekeeper)
        return PlainRequestHandler(
            headerByteCountMax: 8192, idleTimeout: nil, passedOn: ParsedRequests(),
            outbox: Outbox(eventLoop, byteCountMax: 0),
            pool: ExchangePool(
                PublicResponder(gateway: gateway, configuration: configuration), on: eventLoop, general: general))
    }

    @Test("A score's body may follow its head, but a late one is left to the parser", arguments: [false, true])
    func separateBody(isLate: Bool) async throws {
        let (channel, behind) = (NIOAsyncTestingChannel(), Recorder.Seen())
        try await channel.testingEventLoop.executeInContext {
            let echo = Self.handler(on: channel.eventLoop) { _, context in
                HTTPGateway.Response(status: .ok, body: .complete(context.body!))
            }
            try channel.pipeline.syncOperations.addHandlers(echo, Recorder(behind))
        }
        try await channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 1))
        let request = Self.request("/v1/scores/update", "{}", [])
        try await channel.writeInbound(ByteBuffer(substring: request.dropLast(2)))
        await channel.testingEventLoop.advanceTime(by: .milliseconds(isLate ? 60 : 40))
        try await channel.writeInbound(ByteBuffer(string: "{}"))
        await channel.testingEventLoop.advanceTime(by: .seconds(1))
        let answer = try await channel.readOutbound(as: ByteBuffer.self).map { String(buffer: $0) }
        #expect(behind.text == (isLate ? request : ""))
        #expect(answer?.hasSuffix("\r\n\r\n{}") == (isLate ? nil : true))
        _ = try await channel.finish()
    }

    @Test("The connection ends after a request that asks for it", arguments: [("a", 200), ("none", 404)])
    func lastRequest(board: String, status: Int) async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let request = Self.request("/v1/leaderboards/\(board)/top", ["Connection: Close"])
            let text = try await rawExchange(client.port, request)
            #expect(text.hasPrefix("HTTP/1.1 \(status) ") && text.contains("\r\nconnection: close\r\n"), "\(text)")
        }
    }

    @Test("A server that stops finishes the request that it is answering, and closes the connection after that")
    func stopping() async throws {
        let (channel, behind) = (NIOAsyncTestingChannel(), Recorder.Seen())
        let gate = AsyncStream<Void>.makeStream()
        try await channel.testingEventLoop.executeInContext {
            let handler = Self.handler(on: channel.eventLoop) { _, _ in
                for await _ in gate.stream { break }
                return HTTPGateway.Response(status: .ok)
            }
            try channel.pipeline.syncOperations.addHandlers(handler, Recorder(behind))
        }
        try await channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 1))
        try await channel.writeInbound(ByteBuffer(string: Self.request("/v1/leaderboards/a/top")))
        try await channel.testingEventLoop.executeInContext {
            channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
        }
        #expect(behind.events == 0)
        gate.continuation.yield()
        let answer = try await channel.waitForOutboundWrite(as: ByteBuffer.self)
        #expect(String(buffer: answer).hasPrefix("HTTP/1.1 200 OK\r\n"))
        await channel.testingEventLoop.run()
        #expect(behind.events == 1)
        // Hummingbird may still be reading an upload, and decides when the connection ends.
        try await channel.writeInbound(ByteBuffer(string: "the rest"))
        #expect(behind.text == "the rest")
        _ = try await channel.finish()
    }

    @Test(
        "What readers may understand differently is left to the parser",
        arguments: [
            "GET /v1/a HTTP/1.1\r\nHost: x\r\nHost: y\r\n\r\n", "GET /v1/a HTTP/1.1\r\n\r\n",
            "GET /v1/a HTTP/1.1\nHost: x\n\n", "GET /v1/a HTTP/1.0\r\nHost: x\r\n\r\n",
            "POST /v1/a HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nContent-Length: 1\r\n\r\n",
            "POST /v1/a HTTP/1.1\r\nHost: x\r\nContent-Length: +1\r\n\r\n",
            "POST /v1/a HTTP/1.1\r\nHost: x\r\nContent-Length: 1 \r\n\r\n",
            "POST /v1/a HTTP/1.1\r\nHost: x\r\nContent-Length : 1\r\n\r\n",
            "POST /v1/a HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n",
            "GET /v1/a HTTP/1.1\r\nHost: x\r\nA: b\r\n c\r\n\r\n", "GET v1/a HTTP/1.1\r\nHost: x\r\n\r\n",
            "GET /v1/a#b HTTP/1.1\r\nHost: x\r\n\r\n", "GET /v1/é HTTP/1.1\r\nHost: x\r\n\r\n",
            "GET /v1/a HTTP/1.1\r\nHost: x\r\nA: \u{1}\r\n\r\n", "GET  /v1/a HTTP/1.1\r\nHost: x\r\n\r\n",
            "GET /v1/a HTTP/1.1\r\nHost: x\r\nConnection: close\r\nConnection: keep-alive\r\n\r\n",
            "BREW / HTTP/1.1\r\n", "\r\nGET /",
            "GET /v1/a HTTP/1.1\r\nHost: x\r\nA: " + String(repeating: "a", count: 9000),
        ])
    func other(text: String) {
        var request = RequestBytes()
        let outcome = read(Array(text.utf8)[...], into: &request)
        if case .other = outcome { return }
        Issue.record("\(outcome)")
    }

    private func read(_ text: ArraySlice<UInt8>, into request: inout RequestBytes) -> PlainHeadReader.Outcome {
        request.removeAll()
        return text.withUnsafeBytes { PlainHeadReader(byteCountMax: 8192).read($0, into: &request) }
    }

    @Test("Names are tokens, and targets and values printable ASCII, at every offset in a vector")
    func everyByte() {
        var request = RequestBytes()
        for (byte, padding) in (0...UInt8.max).flatMap({ byte in (1...17).map { (byte, $0) } }) {
            let text = [UInt8](repeating: 0x61, count: padding) + [byte, 0x61]
            func isPlain(_ before: String, _ after: String) -> Bool {
                let head = Array(before.utf8) + text + Array("\(after)\r\nHost: x\r\n\r\n".utf8)
                if case .head = read(head[...], into: &request) { return true } else { return false }
            }
            let isName = byte == UInt8(ascii: ":") || HTTPField.Name(String(decoding: text, as: UTF8.self)) != nil
            #expect(isPlain("GET /", " HTTP/1.1") == RequestGuard.isTargetByte(byte), "\(text)")
            #expect(isPlain("GET / HTTP/1.1\r\n", ": b") == isName, "\(text)")
            #expect(isPlain("GET / HTTP/1.1\r\nA: ", "") == (0x20...0x7E).contains(byte), "\(text)")
        }
    }

    @Test("A plain head is read the same, however much of it has arrived before")
    func pieces() {
        let text = Array(Self.request("/v1/scores/update?a=b", "{}", ["Accept: */*", "Empty:"]).utf8)
        var bytes = RequestBytes()
        for _ in 0..<2 {
            for count in 0..<(text.count - 2) {
                guard case .incomplete = read(text[..<count], into: &bytes) else {
                    Issue.record("\(count) bytes")
                    continue
                }
            }
            guard case .head(let head) = read(text[...], into: &bytes) else {
                Issue.record("no head")
                continue
            }
            let request = HTTPGateway.Request(bytes)
            #expect(head.byteCount == text.count - 2 && head.bodyByteCount == 2)
            #expect(request.method == .post && request.target == "/v1/scores/update?a=b")
            #expect(request.headers[.accept] == "*/*")
            #expect(request.headers.count == 5)
        }
    }

    @Test("Bytes that are no request are refused after the answers before them")
    func malformed() async throws {
        let gateway = Gateway()
        try await gateway.run { client in
            try await client.createSum("a")
            let good = Self.request("/v1/scores/update", #"{"leaderboard":"a","user":"ann","score":1}"#)
            let text = try await rawExchange(client.port, good + good + "GET / HTTP/9.9\r\n\r\n" + good)
            #expect(text.ranges(of: "HTTP/1.1 200 OK\r\n").count == 2, "\(text)")
            #expect(text.ranges(of: "HTTP/1.1 400 Bad Request\r\n").count == 1, "\(text)")
            #expect(text.ranges(of: "HTTP/1.1 ").count == 3, "\(text)")
        }
        #expect(gateway.service.submissions.count == 2)
    }
}

/// Notes what reaches the end of a pipeline.
private final class Recorder: ChannelInboundHandler, Sendable {
    typealias InboundIn = ByteBuffer

    final class Seen: Sendable {
        private let state = Mutex((events: 0, text: ""))
        var events: Int { state.withLock { $0.events } }
        var text: String { state.withLock { $0.text } }
        func addEvent() { state.withLock { $0.events += 1 } }
        func add(_ bytes: ByteBuffer) { state.withLock { $0.text += String(buffer: bytes) } }
    }

    private let seen: Seen

    init(_ seen: Seen) { self.seen = seen }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) { seen.add(unwrapInboundIn(data)) }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) { seen.addEvent() }
}
