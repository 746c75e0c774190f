import NodeCalls
import Leaderboards
import NIOCore
import Synchronization

/// The connections of a listener, as a handler in its pipeline. It shares them among the clients, and asks all of
/// them to finish when the listener closes.
///
/// One client may have all connections while nobody else wants one. At the limit, a new connection replaces one of the
/// heaviest client, or else waits unread.
///
/// A lock guards the list, so a connection that ends doesn't wake the listener's event loop.
final class OpenConnections: ChannelDuplexHandler, Sendable {
    typealias InboundIn = any Channel
    typealias OutboundIn = Never

    private typealias Crowd = FairShare<String>.Table<ObjectIdentifier, any Channel>

    private struct State {
        var channels: [ObjectIdentifier: any Channel] = [:]
        /// The same by client. Kept only near the limit, so that other connections don't pay for it.
        var crowd: Crowd?
        var waiting: FairShare<String>.Queue<any Channel>
        var isListening = true
    }

    private let client: @Sendable (SocketAddress?) -> String?
    private let countMax: Int
    private let onDrained: @Sendable () -> Void
    private let state: Mutex<State>

    /// - Parameter onDrained: called when the listener and all connections are closed
    init(_ configuration: ListenerConfiguration, onDrained: @escaping @Sendable () -> Void) {
        (countMax, client) = (configuration.connectionCountMax, configuration.client)
        // Each takes one of the files that the process keeps in reserve.
        state = Mutex(State(waiting: .init(capacity: min(32 + configuration.connectionCountMax / 32, 256))))
        self.onDrained = onDrained
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let channel = unwrapInboundIn(data)
        let (isAdmitted, loser) = state.withLock { state -> (Bool, (any Channel)?) in
            var victim: (any Channel)?
            if state.channels.count >= countMax {
                if state.crowd == nil {
                    state.crowd = Crowd(capacity: .max)
                    for channel in Array(state.channels.values) { add(channel, to: &state) }
                }
                let owner = owner(of: channel)
                victim = state.crowd?.evict(for: owner)
                guard let victim else { return (false, state.waiting.append(channel, for: owner)) }
                state.channels[ObjectIdentifier(victim)] = nil
            }
            add(channel, to: &state)
            return (true, victim)
        }
        loser?.evict()
        if isAdmitted { serve(channel, context) }
    }

    func read(context: ChannelHandlerContext) {
        while let channel = admitWaiting() { serve(channel, context) }
        context.read()
    }

    func channelInactive(context: ChannelHandlerContext) {
        let (channels, waiting) = state.withLock { state in
            state.isListening = false
            return (Array(state.channels.values), state.waiting.removeAll { _ in true })
        }
        for channel in waiting { channel.evict() }
        for channel in channels { channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent()) }
        if channels.isEmpty { onDrained() }
        context.fireChannelInactive()
    }

    /// Doesn't wait for requests.
    func closeAll() {
        for channel in state.withLock({ Array($0.channels.values) }) { channel.close(promise: nil) }
    }

    private func owner(of channel: any Channel) -> String {
        client(channel.remoteAddress) ?? String(UInt(bitPattern: ObjectIdentifier(channel)))
    }

    private func add(_ channel: any Channel, to state: inout State) {
        state.channels[ObjectIdentifier(channel)] = channel
        state.crowd?.set(channel, for: ObjectIdentifier(channel), owner: owner(of: channel))
    }

    private func admitWaiting() -> (any Channel)? {
        state.withLock { state in
            guard state.crowd != nil, state.channels.count < countMax, let channel = state.waiting.next()?.element
            else { return nil }
            add(channel, to: &state)
            return channel
        }
    }

    private func serve(_ channel: any Channel, _ context: ChannelHandlerContext) {
        channel.closeFuture.whenComplete { _ in self.remove(channel) }
        context.fireChannelRead(NIOAny(channel))
    }

    private func remove(_ channel: any Channel) {
        let (hasWaiting, isDrained) = state.withLock { state in
            state.channels[ObjectIdentifier(channel)] = nil
            state.crowd?.remove(ObjectIdentifier(channel))
            if state.channels.count < countMax / 2, state.waiting.isEmpty { state.crowd = nil }
            return (!state.waiting.isEmpty, state.channels.isEmpty && !state.isListening)
        }
        if hasWaiting { channel.parent?.read() }
        if isDrained { onDrained() }
    }
}
