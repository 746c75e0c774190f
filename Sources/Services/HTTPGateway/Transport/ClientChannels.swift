import HummingbirdCore
import HummingbirdHTTP2
import Logging
import NIOCore
import NIOHTTP1
import NIOHTTP2
import NIOHTTPTypesHTTP1
import NIOSSL
import NIOTLS
import NodeCalls

/// A connection with HTTP/1.1, in cleartext or within TLS. Hummingbird answers on it, after our guards have checked the
/// requests.
struct GuardedChannel: ServerChildChannel {
    let http1: HTTP1Channel
    let refusal: RequestGuard.Refusal
    let exchanges: PerEventLoop<ExchangePool>
    private let outboxes = PerEventLoop { Outbox($0, byteCountMax: Self.outboxByteCountMax) }
    /// Some thirty answers.
    private static let outboxByteCountMax = 16 << 10

    /// The same as Hummingbird's setup, except for the parser and the handlers next to it.
    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<HTTP1Channel.Value> {
        channel.eventLoop.makeCompletedFuture {
            var limits = NIOHTTPDecoderLimitConfiguration()
            limits.maxHeaderFieldSize = http1.configuration.httpDecoder.maxHeaderFieldSize
            limits.maxHeaderListSize = http1.configuration.httpDecoder.maxHeaderListSize
            limits.maxHeaderFieldCount = http1.configuration.httpDecoder.maxHeaderFieldCount
            let meter = WireMeter()
            let parser = RequestParser(limits: limits)
            let pipeline = channel.pipeline.syncOperations
            let passedOn = PlainRequestHandler.PassedOn()
            try pipeline.addHandler(
                PlainRequestHandler(
                    headerByteCountMax: limits.maxHeaderListSize, idleTimeout: http1.configuration.idleTimeout,
                    passedOn: passedOn, outbox: outboxes[channel.eventLoop], pool: exchanges[channel.eventLoop]))
            try pipeline.addHandlers(
                meter, HTTPResponseEncoder(), ByteToMessageHandler(parser),
                RequestGuard(meter: meter, parser: parser, passedOn: passedOn, refusal: refusal),
                HTTP1ToHTTPServerCodec(secure: false))
            try pipeline.addHandlers(http1.configuration.additionalChannelHandlers())
            try pipeline.addHandler(HTTPConnectionStateHandler(logger: logger))
            return try HTTP1Channel.Value(
                wrappingChannelSynchronously: channel, configuration: .init(isOutboundHalfClosureEnabled: true))
        }
    }

    func handle(value: HTTP1Channel.Value, logger: Logger) async { await http1.handle(value: value, logger: logger) }
}

/// A connection that is prepared before anything else is set up on it.
struct PreparedChannel<Content: ServerChildChannel>: ServerChildChannel {
    let prepare: @Sendable (any Channel) throws -> Void
    let channel: Content

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Content.Value> {
        channel.eventLoop.makeCompletedFuture { try prepare(channel) }
            .flatMap { self.channel.setup(channel: channel, logger: logger) }
    }

    func handle(value: Content.Value, logger: Logger) async { await channel.handle(value: value, logger: logger) }
}

/// A connection over TLS, on which client and server negotiate HTTP/2 or HTTP/1.1 (ALPN).
///
/// Hummingbird's own type keeps its first certificate; this one gets the current certificate for each connection.
struct SecureChannel: ServerChildChannel {
    let certificate: @Sendable () -> NIOSSLContext
    let http1: GuardedChannel
    let http2: HTTP2Channel
    /// How long the handshake may take.
    let handshake: TimeAmount

    struct Value: ServerChildChannelValue {
        let agreed: EventLoopFuture<NIONegotiatedHTTPVersion<HTTP1Channel.Value, HTTP2Channel.Value>>
        let channel: any Channel
    }

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        channel.eventLoop.makeCompletedFuture {
            try channel.pipeline.syncOperations.addHandlers(
                NIOSSLServerHandler(context: certificate()), HandshakeTimer(limit: handshake))
        }.flatMap {
            channel.configureHTTP2AsyncSecureUpgrade { channel in
                http1.setup(channel: channel, logger: logger)
            } http2ConnectionInitializer: { channel in
                http2.setup(channel: channel, logger: logger)
            }
        }.map { Value(agreed: $0, channel: channel) }
    }

    func handle(value: Value, logger: Logger) async {
        switch try? await value.agreed.get() {
        case .http1_1(let connection)?: await http1.handle(value: connection, logger: logger)
        case .http2(let connection)?: await http2.handle(value: connection, logger: logger)
        // The handshake failed, and the connection is closed. Any client can cause that, so it isn't logged.
        case nil: break
        }
    }
}

/// Closes a connection whose handshake takes too long. No other timer runs that early.
final class HandshakeTimer: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = NIOAny

    private let limit: TimeAmount
    private var timer: Scheduled<Void>?

    init(limit: TimeAmount) { self.limit = limit }

    func handlerAdded(context: ChannelHandlerContext) {
        let bound = NIOLoopBound(context, eventLoop: context.eventLoop)
        timer = context.eventLoop.scheduleTask(in: limit) { bound.value.close(promise: nil) }
    }

    func handlerRemoved(context: ChannelHandlerContext) { timer?.cancel() }

    func channelInactive(context: ChannelHandlerContext) {
        timer?.cancel()
        context.fireChannelInactive()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is ChannelShouldQuiesceEvent { return context.close(promise: nil) }
        context.fireUserInboundEventTriggered(event)
        if case .handshakeCompleted? = event as? TLSUserEvent {
            context.pipeline.syncOperations.removeHandler(self, promise: nil)
        }
    }
}
