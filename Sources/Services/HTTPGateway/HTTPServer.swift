package import Logging
package import NIOCore
import NIOPosix
package import NodeCalls
import ServiceLifecycle
package import Tenancy

/// The gateway as a service: it listens, and on graceful shutdown lets open connections finish their requests.
///
/// A connection has no task of its own. Requests that need one get a child task of `run`.
package struct HTTPServer: Service {
    let responder: PublicResponder
    private let onRunning: @Sendable (any Channel) async -> Void
    private let logger: Logger

    package init(
        configuration: HTTPConfiguration, service: any LeaderboardService, gatekeeper: Gatekeeper,
        onRunning: @escaping @Sendable (any Channel) async -> Void = { _ in }, logger: Logger
    ) {
        let gateway = GatewayResponder(configuration: configuration, service: service, gatekeeper: gatekeeper)
        responder = PublicResponder(gateway: gateway, configuration: configuration, logger: logger)
        self.onRunning = onRunning
        self.logger = logger
    }

    package func run() async throws {
        // Bounded by the limits on connections and streams.
        let (tasks, queue) = AsyncStream<ClientChannels.Work>.makeStream()
        let clients = ClientChannels(responder: responder, logger: logger) { work in
            // After cancellation, the work only has to notice that its connection is closed.
            if case .terminated = queue.yield(work) { Task { await work() } }
        }
        let connections = OpenConnections(countMax: responder.configuration.connectionCountMax) { queue.finish() }
        let listener = try await listen(clients, connections)
        await withGracefulShutdownHandler {
            await onRunning(listener)
            await withDiscardingTaskGroup { group in
                for await work in tasks { group.addTask { await work() } }
                try? await listener.close()
                connections.closeAll()
            }
        } onGracefulShutdown: {
            listener.close(promise: nil)
        }
    }

    private func listen(_ clients: ClientChannels, _ connections: OpenConnections) async throws -> any Channel {
        let (host, port) = (responder.configuration.host, responder.configuration.port)
        let listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.backlog, value: 1024)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandlers(AcceptBackoffHandler(), connections)
                }
            }
            .childChannelInitializer { channel in channel.eventLoop.makeCompletedFuture { try clients.setUp(channel) } }
            .bind(host: host, port: port).get()
        logger.info("Server started and listening on \(host):\(listener.localAddress?.port ?? port)")
        return listener
    }
}
