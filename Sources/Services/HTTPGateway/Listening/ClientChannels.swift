import Formats
import HTTPTypes
import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1
import NIOHTTPTypesHTTP1
import NIOSSL
import NodeCalls
import Telemetry

/// Builds the pipelines of clients' connections, each part only when it is needed: TLS, then HTTP/2 or HTTP/1.1 as
/// negotiated (ALPN), and for HTTP/1.1 the parser at the first request that isn't plain.
final class ClientChannels: Sendable {
    typealias Work = @Sendable () async -> Void

    let responder: PublicResponder
    /// `stall` is the idle timeout.
    let limits: SlowClientGuard.Limits
    let outboxes = PerEventLoop { Outbox($0, byteCountMax: outboxByteCountMax) }
    let exchanges: PerEventLoop<ExchangePool>
    let startTask: @Sendable (@escaping Work) -> Void
    private let logger: Logger
    /// Some thirty answers.
    private static let outboxByteCountMax = 16 << 10

    init(responder: PublicResponder, logger: Logger, startTask: @escaping @Sendable (@escaping Work) -> Void) {
        self.responder = responder
        self.logger = logger
        self.startTask = startTask
        exchanges = PerEventLoop { ExchangePool(responder, on: $0) }
        let configuration = responder.configuration
        limits = SlowClientGuard.Limits(
            bodyBytesPerSecondMin: configuration.bodyBytesPerSecondMin,
            window: .seconds(configuration.bodyWindowSeconds), stall: .seconds(configuration.idleTimeoutSeconds))
    }

    /// Call it on the channel's event loop.
    func setUp(_ channel: any Channel) throws {
        try channel.syncOptions?.setOption(.allowRemoteHalfClosure, value: true)
        try responder.configuration.prepare(channel)
        guard let certificate = responder.configuration.certificate else { return try addHTTP1(to: channel) }
        let handshake = HandshakeTimer(limit: .seconds(responder.configuration.handshakeSeconds)) { channel, name in
            guard name == "h2" else { return try self.addHTTP1(to: channel) }
            try channel.pipeline.syncOperations.addHandler(HTTP2Handler(self, on: channel))
        }
        try channel.pipeline.syncOperations.addHandlers(NIOSSLServerHandler(context: certificate()), handshake)
    }

    private func addHTTP1(to channel: any Channel) throws {
        let passedOn = PlainRequestHandler.PassedOn()
        try channel.pipeline.syncOperations.addHandlers(
            PlainRequestHandler(
                headerByteCountMax: responder.configuration.headerByteCountMax, idleTimeout: limits.stall,
                passedOn: passedOn, outbox: outboxes[channel.eventLoop], pool: exchanges[channel.eventLoop]),
            DeferredParser { try self.addParser(to: $0, passedOn) })
    }

    /// The same as Hummingbird's setup, except for the parser and the guards next to it.
    private func addParser(to channel: any Channel, _ passedOn: PlainRequestHandler.PassedOn) throws {
        var sizes = NIOHTTPDecoderLimitConfiguration()
        sizes.maxHeaderFieldSize = responder.configuration.headerByteCountMax
        sizes.maxHeaderListSize = responder.configuration.headerByteCountMax
        sizes.maxHeaderFieldCount = 100
        let (meter, parser) = (WireMeter(), RequestParser(limits: sizes))
        try channel.pipeline.syncOperations.addHandlers(
            meter, HTTPResponseEncoder(), ByteToMessageHandler(parser),
            RequestGuard(meter: meter, parser: parser, passedOn: passedOn) { self.responder.gateway.refusal($0) },
            HTTP1ToHTTPServerCodec(secure: false), SlowClientGuard(limits: limits), ContinueHandler(),
            HTTPConnectionStateHandler(logger: logger))
        let connection = try HTTP1Channel.Value(
            wrappingChannelSynchronously: channel, configuration: .init(isOutboundHalfClosureEnabled: true))
        let context = GatewayContext(peer: channel.remoteAddress)
        let http1 = HTTP1Channel { (request, writer: consuming ResponseWriter, _) in
            try await self.respond(to: Request(request), context, writer)
        }
        startTask { await http1.handle(value: connection, logger: self.logger) }
    }

    @concurrent
    private func respond(to request: Request, _ context: GatewayContext, _ writer: consuming ResponseWriter)
        async throws
    {
        var response = HummingbirdCore.Response(try await response(to: request, context))
        var date = HTTPDate()
        response.headers[.date] = date.text(at: SystemClock().now())
        do {
            try await writer.write(response: response.head, body: response.body)
        } catch is HTTPParserError {
            // Hummingbird would write a 400 into the middle of this response.
            throw ChannelError.inputClosed
        }
    }

    /// Throws if the HTTP/1 parser refuses the body.
    func response(to request: Request, _ context: GatewayContext) async throws(HTTPParserError) -> Response {
        var context = context
        let inFlight = RequestInFlight()
        inFlight.begin("HTTP")
        inFlight.adoptTask()
        context.inFlight = inFlight
        var isStreamed = false
        // A live board may keep the context.
        defer { if !isStreamed { inFlight.end() } }
        do {
            var response = try await Progress.answer { responder.begin(request, context, $0) }
            guard case .stream(let write) = response.body else { return response }
            isStreamed = true
            response.body = .stream { writer in
                inFlight.adoptTask()
                defer { inFlight.end() }
                try await write(&writer)
            }
            return response
        } catch {
            if let error = error as? HTTPParserError { throw error }
            // Usually the client has left.
            logger.debug("a request has failed: \(error)")
            return Response(status: .internalServerError)
        }
    }
}
