package import HTTPTypes
package import NIOCore
import NIOHTTP1
import NIOHTTPTypesHTTP1
import NIOPosix
import Synchronization

package struct TestResponse: Sendable {
    package var status: HTTPResponse.Status
    package var headers: HTTPFields
    package var body: ByteBuffer
}

/// An HTTP/1.1 client of a listener on this machine. It reuses its connections, and never retries.
package final class TestClient: Sendable {
    package let port: Int
    private let idle = Mutex<[any Channel]>([])

    init(port: Int) { self.port = port }

    /// Adds `Host`, and `Content-Length` unless the headers ask for chunks.
    package func send(
        _ method: HTTPRequest.Method, _ target: String, _ headers: HTTPFields = [:], _ body: ByteBuffer? = nil
    ) async throws -> TestResponse {
        var head = HTTPRequestHead(
            version: .http1_1, method: HTTPMethod(method), uri: target, headers: HTTPHeaders(headers))
        head.headers.add(name: "Host", value: "localhost")
        if !headers.contains(.transferEncoding), body != nil || (method != .get && method != .head) {
            head.headers.add(name: "Content-Length", value: String(body?.readableBytes ?? 0))
        }
        let channel = try await connection()
        let pending = channel.pipeline.handler(type: ResponseReader.self).flatMap { [head] in
            $0.send(head, body, on: channel)
        }
        let response = try await withTaskCancellationHandler {
            try await pending.get()
        } onCancel: {
            channel.close(promise: nil)
        }
        if response.head.isKeepAlive { idle.withLock { $0.append(channel) } } else { channel.close(promise: nil) }
        return TestResponse(
            status: HTTPResponse.Status(code: Int(response.head.status.code)),
            headers: HTTPFields(response.head.headers, splitCookie: false), body: response.body)
    }

    func close() {
        for channel in idle.withLock({ $0 }) { channel.close(promise: nil) }
    }

    private func connection() async throws -> any Channel {
        if let channel = idle.withLock({ $0.popLast() }) { return channel }
        return try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandlers(
                        HTTPRequestEncoder(), ByteToMessageHandler(HTTPResponseDecoder()), ResponseReader())
                }
            }
            .connect(to: SocketAddress(ipAddress: "127.0.0.1", port: port)).get()
    }
}

/// Collects the response to one request at a time. It may arrive while the request is still being sent.
private final class ResponseReader: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias Whole = (head: HTTPResponseHead, body: ByteBuffer)

    private var promise: EventLoopPromise<Whole>?
    private var response: Whole?

    func send(_ head: HTTPRequestHead, _ body: ByteBuffer?, on channel: any Channel) -> EventLoopFuture<Whole> {
        let promise = channel.eventLoop.makePromise(of: Whole.self)
        self.promise = promise
        // One flush, so that a small request arrives whole, as it does from most clients.
        let pipeline = channel.pipeline.syncOperations
        pipeline.write(NIOAny(HTTPClientRequestPart.head(head)), promise: nil)
        if let body { pipeline.write(NIOAny(HTTPClientRequestPart.body(.byteBuffer(body))), promise: nil) }
        pipeline.writeAndFlush(NIOAny(HTTPClientRequestPart.end(nil)), promise: nil)
        return promise.futureResult
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head): response = (head, ByteBuffer())
        case .body(let bytes): response?.body.writeImmutableBuffer(bytes)
        case .end: if let whole = response.take() { promise.take()?.succeed(whole) }
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        promise.take()?.fail(error)
        context.close(promise: nil)
    }

    func handlerRemoved(context: ChannelHandlerContext) { promise.take()?.fail(ChannelError.eof) }
}
