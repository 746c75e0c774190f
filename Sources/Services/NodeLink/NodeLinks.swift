package import Logging
package import NIOCore
package import NodeCalls
internal import ServiceLifecycle
internal import ShardModel
internal import Synchronization

/// The links to the other nodes, one connection each, as a service that closes them. A call to a node whose link is
/// broken goes through a relay, if one is known.
package final class NodeLinks: PeerLinks, Service {
    private let configuration: NodeLinkConfiguration
    private let directory: any PeerDirectory
    private let eventLoops: any EventLoopGroup
    private let logger: Logger
    private let state = Mutex(State())

    private struct State {
        var links: [UInt64: PeerLink] = [:]
        var relays: [UInt64: UInt64] = [:]
        var isStopped = false
    }

    package init(
        configuration: NodeLinkConfiguration, directory: any PeerDirectory, eventLoops: any EventLoopGroup,
        logger: Logger
    ) {
        self.configuration = configuration
        self.directory = directory
        self.eventLoops = eventLoops
        self.logger = logger
    }

    package func call(
        _ operation: PeerOperation, _ request: [UInt8], to node: UInt64, within time: Duration
    ) async throws(ServiceError) -> [UInt8] {
        try await call(operation, request, to: node, within: time, mayRelay: true)
    }

    package func call(
        _ operation: PeerOperation, _ request: [UInt8], to node: UInt64, within time: Duration, mayRelay: Bool
    ) async throws(ServiceError) -> [UInt8] {
        try await withCheckedContinuation { continuation in
            let answered: PeerAnswered = { continuation.resume(returning: $0) }
            if !begin(operation, request, to: node, within: time, mayRelay: mayRelay, answered) {
                answered(.failure(.stopping))
            }
        }.get()
    }

    package func begin(
        _ operation: PeerOperation, _ request: [UInt8], to node: UInt64, within time: Duration,
        _ answered: @escaping PeerAnswered
    ) -> Bool {
        begin(operation, request, to: node, within: time, mayRelay: true, answered)
    }

    /// - Parameter relays: for each node that can't be called, the one that passes calls on
    package func use(relays: [UInt64: UInt64]) { state.withLock { $0.relays = relays } }

    private func begin(
        _ operation: PeerOperation, _ request: [UInt8], to node: UInt64, within time: Duration, mayRelay: Bool,
        _ answered: @escaping PeerAnswered
    ) -> Bool {
        guard let (link, isRelayed) = link(to: node, mayRelay: mayRelay) else { return false }
        if isRelayed {
            let call = RelayedCall(operation, request, to: node, within: time)
            link.begin(RelayedCall.operation, call.encoded, within: time) { answered($0.flatMap(RelayedCall.answer)) }
        } else {
            link.begin(operation, request, within: time, answered)
        }
        return true
    }

    /// Nil once the links have stopped.
    private func link(to node: UInt64, mayRelay: Bool) -> (link: PeerLink, isRelayed: Bool)? {
        state.withLock { state in
            if state.isStopped { return nil }
            let next = mayRelay && !state.relays.isEmpty ? state.relays[node] ?? node : node
            if let link = state.links[next] { return (link, next != node) }
            let link = PeerLink(to: next, configuration, directory, on: eventLoops.next(), logger: logger)
            state.links[next] = link
            return (link, next != node)
        }
    }

    /// Waits for the shutdown, then closes all links.
    package func run() async throws {
        try? await gracefulShutdown()
        stop()
    }

    package func stop() {
        let links = state.withLock { state in
            state.isStopped = true
            return exchange(&state.links, with: [:]).values
        }
        for link in links { link.stop() }
    }
}
