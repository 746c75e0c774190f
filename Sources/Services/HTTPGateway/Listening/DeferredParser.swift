import NIOCore

/// Stands in for the HTTP/1 parser, its guards and Hummingbird's task until a connection needs them. Most never do.
final class DeferredParser: ChannelInboundHandler {
    typealias InboundIn = NIOAny

    /// Adds the handlers after this one. Nil once it has.
    private var install: ((any Channel) throws -> Void)?

    init(install: @escaping (any Channel) throws -> Void) { self.install = install }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        installHandlers(context)
        context.fireChannelRead(data)
    }

    /// `SlowClientGuard` limits how long a client may read nothing.
    func channelWritabilityChanged(context: ChannelHandlerContext) {
        installHandlers(context)
        context.fireChannelWritabilityChanged()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard install != nil else { return context.fireUserInboundEventTriggered(event) }
        if event as? ChannelEvent == .inputClosed || event is ChannelShouldQuiesceEvent { context.close(promise: nil) }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        if install == nil { context.fireErrorCaught(error) } else { context.close(promise: nil) }
    }

    private func installHandlers(_ context: ChannelHandlerContext) {
        guard install != nil, context.channel.isActive else { return }
        do { try install.take()?(context.channel) } catch { context.close(promise: nil) }
    }
}
