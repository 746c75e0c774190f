import Glibc
package import HummingbirdCore
package import Logging
package import NIOCore
import NIOHTTP1
package import NIOHTTPTypes
import NIOHTTPTypesHTTP1

/// Hummingbird's HTTP/1 connection, with the rules of `KeepAlive`.
package struct KeepAliveChannel: ServerChildChannel {
    package typealias Value = NIOAsyncChannel<HTTPRequestPart, HTTPResponsePart>

    private let http1: HTTP1Channel

    package init(_ http1: HTTP1Channel) { self.http1 = http1 }

    package func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        http1.setup(channel: channel, logger: logger).flatMapThrowing { value in
            // The codec drops a request's version.
            let pipeline = channel.pipeline.syncOperations
            let codec = try pipeline.handler(type: HTTP1ToHTTPServerCodec.self)
            try pipeline.addHandler(KeepAliveHandler(), position: .before(codec))
            return value
        }
    }

    package func handle(value: Value, logger: Logger) async { await http1.handle(value: value, logger: logger) }
}

private final class KeepAliveHandler: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private var keepAlive = KeepAlive()

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard case .head(var head) = unwrapInboundIn(data) else { return context.fireChannelRead(data) }
        keepAlive.receive(&head)
        context.fireChannelRead(wrapInboundOut(.head(head)))
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        switch unwrapOutboundIn(data) {
        case .head(var head) where head.status.code >= 200:
            keepAlive.send(&head)
            if keepAlive.endsByClosing { context.resetOnClose(true) }
            context.write(wrapOutboundOut(.head(head)), promise: promise)
        case .end where keepAlive.endsByClosing: context.writeAndClose(data, promise: promise)
        default: context.write(data, promise: promise)
        }
    }
}

extension ChannelHandlerContext {
    /// If closing marks the end of a response, only a TCP reset can tell the client that it is incomplete.
    package func resetOnClose(_ isOn: Bool) {
        _ = (channel as? any SocketOptionProvider)?.setSoLinger(linger(l_onoff: isOn ? 1 : 0, l_linger: 0))
    }

    /// Closes the connection once the data has been sent.
    package func writeAndClose(_ data: NIOAny, promise: EventLoopPromise<Void>?) {
        resetOnClose(false)
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        let written = promise ?? eventLoop.makePromise()
        written.futureResult.whenComplete { _ in bound.value.close(promise: nil) }
        write(data, promise: written)
    }
}
