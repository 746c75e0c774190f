package import Logging
package import NIOCore
import NIOPosix
import NIOSSL
import ServiceLifecycle

/// The listener of every HTTP service. It accepts connections up to its limit, completes their TLS handshakes, and on
/// graceful shutdown lets them finish their requests.
///
/// A connection that needs a task gets a child task of `run`.
package struct HTTPListener: Service {
    package typealias Work = @Sendable () async -> Void
    /// Adds the handlers of a connection, on its event loop. The protocol is the one that TLS has negotiated (ALPN).
    package typealias Setup = @Sendable (any Channel, _ applicationProtocol: String?) throws -> Void

    private let configuration: ListenerConfiguration
    private let onRunning: @Sendable (any Channel) async -> Void
    private let logger: Logger
    private let makeSetup: @Sendable (HTTP1Pipeline) -> Setup

    /// For a service with handlers of its own, ahead of the HTTP/1 pipeline or instead of it.
    package init(
        _ configuration: ListenerConfiguration, onRunning: @escaping @Sendable (any Channel) async -> Void,
        logger: Logger, makeSetup: @escaping @Sendable (HTTP1Pipeline) -> Setup
    ) {
        self.configuration = configuration
        self.onRunning = onRunning
        self.logger = logger
        self.makeSetup = makeSetup
    }

    /// A listener that passes every request to `respond`. Its certificate must not offer HTTP/2.
    package static func http1(
        _ configuration: ListenerConfiguration, onRunning: @escaping @Sendable (any Channel) async -> Void,
        logger: Logger, respond: @escaping HTTP1Pipeline.Responder
    ) -> HTTPListener {
        HTTPListener(configuration, onRunning: onRunning, logger: logger) { pipeline in
            { channel, _ in try pipeline.add(to: channel, respond: respond) }
        }
    }

    package func run() async throws {
        // Bounded by the limits on connections and streams.
        let (tasks, queue) = AsyncStream<Work>.makeStream()
        let pipeline = HTTP1Pipeline(limits: configuration.limits, logger: logger) { work in
            // After cancellation, the work only has to notice that its connection is closed.
            if case .terminated = queue.yield(work) { Task { await work() } }
        }
        let connections = OpenConnections(configuration) { queue.finish() }
        let listener = try await listen(makeSetup(pipeline), connections)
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

    private func listen(_ setUp: @escaping Setup, _ connections: OpenConnections) async throws -> any Channel {
        let (host, port) = (configuration.host, configuration.port)
        let listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.backlog, value: 1024)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandlers(AcceptBackoffHandler(), connections)
                }
            }
            .childChannelInitializer { channel in channel.eventLoop.makeCompletedFuture { try accept(channel, setUp) } }
            .bind(host: host, port: port).get()
        logger.info("Server started and listening on \(host):\(listener.localAddress?.port ?? port)")
        return listener
    }

    private func accept(_ channel: any Channel, _ setUp: @escaping Setup) throws {
        try channel.syncOptions?.setOption(.allowRemoteHalfClosure, value: true)
        try configuration.prepare(channel)
        guard let certificate = configuration.certificate else { return try setUp(channel, nil) }
        try channel.pipeline.syncOperations.addHandlers(
            NIOSSLServerHandler(context: certificate()),
            HandshakeTimer(limit: configuration.limits.handshakeTimeout, onCompleted: setUp))
    }
}
