import Formats
import HTTPTypes
package import HummingbirdCore
import Logging
package import NIOCore
package import NIOHTTP1
import NIOHTTPTypesHTTP1
import NodeCalls

/// Serves HTTP/1 on the connections of a running listener: the parser, the guards that enforce `ClientLimits`, and a
/// task that answers the requests in order.
package struct HTTP1Pipeline: Sendable {
    /// If it throws a `SlowBody` the client gets a 408, and for a parser's error a 400. Any error ends the connection.
    package typealias Responder = @Sendable (Request, _ peer: SocketAddress?) async throws -> Response
    /// Makes the headers and the body of the response to an invalid request.
    package typealias Refusal = @Sendable (Malformation) -> (headers: HTTPHeaders, body: ByteBuffer)

    package let limits: ClientLimits
    let logger: Logger
    /// Runs work in a child task of the listener.
    package let startTask: @Sendable (@escaping HTTPListener.Work) -> Void

    /// Call it on the channel's event loop.
    ///
    /// - Parameters:
    ///   - requests: shared with an earlier handler that answers some requests itself. That handler must keep the
    ///     idle timer, since only it sees all requests.
    ///   - refusal: nil for a 400 without a body
    package func add(
        to channel: any Channel, sharing requests: ParsedRequests? = nil, refusal: Refusal? = nil,
        respond: @escaping Responder
    ) throws {
        var sizes = NIOHTTPDecoderLimitConfiguration()
        sizes.maxHeaderFieldSize = limits.headerByteCountMax
        sizes.maxHeaderListSize = limits.headerByteCountMax
        sizes.maxHeaderFieldCount = 100
        let (meter, parser) = (WireMeter(), RequestParser(limits: sizes))
        let idleTimeout: Duration? = requests == nil ? Duration(limits.idleTimeout) : nil
        try channel.pipeline.syncOperations.addHandlers(
            meter, HTTPResponseEncoder(), ByteToMessageHandler(parser),
            RequestGuard(meter: meter, parser: parser, requests: requests ?? ParsedRequests(), refusal: refusal),
            HTTP1ToHTTPServerCodec(secure: false), SlowClientGuard(limits: limits), ContinueHandler(),
            HTTPConnectionStateHandler(idleTimeout: idleTimeout, logger: logger))
        let connection = try HTTP1Channel.Value(
            wrappingChannelSynchronously: channel, configuration: .init(isOutboundHalfClosureEnabled: true))
        // A channel forgets its address when it closes, which may happen before its last request is answered.
        let peer = channel.remoteAddress
        let http1 = HTTP1Channel { (request, writer: consuming ResponseWriter, _) in
            try await Self.answer(request, from: peer, respond, writer)
        }
        startTask { [logger] in await http1.handle(value: connection, logger: logger) }
    }

    /// Whether reading a body has failed by the client's fault. A responder may leave such errors to the pipeline.
    package static func isBodyError(_ error: any Error) -> Bool { error is SlowBody || error is HTTPParserError }

    @concurrent
    private static func answer(
        _ request: Request, from peer: SocketAddress?, _ respond: Responder, _ writer: consuming ResponseWriter
    ) async throws {
        var response: Response
        do {
            response = try await respond(request, peer)
        } catch is SlowBody {
            response = Response(status: .requestTimeout, headers: [.connection: "close"])
        }
        var date = HTTPDate()
        response.headers[.date] = date.text(at: SystemClock().now())
        do {
            try await writer.write(response: response.head, body: request.method == .head ? .init() : response.body)
        } catch is HTTPParserError {
            // Hummingbird would write a 400 into the middle of this response.
            throw ChannelError.inputClosed
        }
    }
}
