import NIOCore
import Synchronization

/// The connections of a listener, as a handler in its pipeline. It stops accepting at the limit, and asks all
/// connections to finish when the listener closes.
///
/// A lock guards the list, so a connection that ends doesn't wake the listener's event loop.
final class OpenConnections: ChannelDuplexHandler, Sendable {
    typealias InboundIn = any Channel
    typealias OutboundIn = Never

    private struct State {
        var channels: [ObjectIdentifier: any Channel] = [:]
        /// The listener, while it waits for a connection to end.
        var paused: (any Channel)?
        var isListening = true
    }

    private let countMax: Int
    private let onDrained: @Sendable () -> Void
    private let state = Mutex(State())

    /// - Parameter onDrained: called when the listener and all connections are closed
    init(countMax: Int, onDrained: @escaping @Sendable () -> Void) {
        self.countMax = countMax
        self.onDrained = onDrained
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let channel = unwrapInboundIn(data)
        let id = ObjectIdentifier(channel)
        state.withLock { $0.channels[id] = channel }
        channel.closeFuture.whenComplete { _ in self.remove(id) }
        context.fireChannelRead(data)
    }

    func read(context: ChannelHandlerContext) {
        let listener = context.channel
        let hasRoom = state.withLock { state in
            state.paused = state.channels.count < countMax ? nil : listener
            return state.paused == nil
        }
        if hasRoom { context.read() }
    }

    func channelInactive(context: ChannelHandlerContext) {
        let channels = state.withLock { state in
            (state.isListening, state.paused) = (false, nil)
            return Array(state.channels.values)
        }
        for channel in channels { channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent()) }
        if channels.isEmpty { onDrained() }
        context.fireChannelInactive()
    }

    /// Doesn't wait for requests.
    func closeAll() {
        for channel in state.withLock({ Array($0.channels.values) }) { channel.close(promise: nil) }
    }

    private func remove(_ id: ObjectIdentifier) {
        let (paused, isDrained) = state.withLock { state in
            state.channels[id] = nil
            return (state.paused.take(), state.channels.isEmpty && !state.isListening)
        }
        paused?.read()
        if isDrained { onDrained() }
    }
}
