import NIOCore
import NIOTLS

/// Waits for the TLS handshake, and closes the connection if it takes too long. No other timer runs that early.
///
/// A failed handshake isn't logged, since any client can cause one.
final class HandshakeTimer: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = NIOAny
    typealias Completion = (any Channel, _ applicationProtocol: String?) throws -> Void

    private let limit: TimeAmount
    private let onCompleted: Completion
    private var timer: Scheduled<Void>?

    init(limit: TimeAmount, onCompleted: @escaping Completion = { _, _ in }) {
        self.limit = limit
        self.onCompleted = onCompleted
    }

    func handlerAdded(context: ChannelHandlerContext) {
        timer = context.eventLoop.assumeIsolated().scheduleTask(in: limit) { context.close(promise: nil) }
    }

    func handlerRemoved(context: ChannelHandlerContext) { timer.take()?.cancel() }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case .handshakeCompleted(let name)? = event as? TLSUserEvent {
            do { try onCompleted(context.channel, name) } catch { context.close(promise: nil) }
            context.pipeline.syncOperations.removeHandler(context: context, promise: nil)
        } else if event is ChannelShouldQuiesceEvent {
            context.close(promise: nil)
        }
    }
}
