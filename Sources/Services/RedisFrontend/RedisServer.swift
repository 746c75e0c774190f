package import Logging
package import NIOCore
internal import NIOExtras
internal import NIOPosix
internal import NIOSSL
package import NodeCalls
internal import RedisProtocol
internal import ServiceLifecycle
internal import Synchronization
package import Tenancy

/// Serves the Redis protocol.
package struct RedisServer: Service {
    private let context: SessionContext
    private let eventLoops: any EventLoopGroup
    private let onRunning: @Sendable (any Channel) -> Void
    package init(
        configuration: RedisConfiguration, service: any SortedSetService, gatekeeper: Gatekeeper,
        eventLoops: any EventLoopGroup, onRunning: @escaping @Sendable (any Channel) -> Void = { _ in }, logger: Logger
    ) {
        self.eventLoops = eventLoops
        self.onRunning = onRunning
        context = SessionContext(
            service: service, gatekeeper: gatekeeper, configuration: configuration,
            logger: logger)
    }

    package func run() async throws {
        let quiescing = ServerQuiescingHelper(group: eventLoops)
        let context = context
        let server = try await ServerBootstrap(group: eventLoops)
            .serverChannelOption(.backlog, value: 1024)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(quiescing.makeServerChannelHandler(channel: channel))
                }
            }
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelOption(.allowRemoteHalfClosure, value: true)
            .childChannelOption(.maxMessagesPerRead, value: 1)
            .childChannelOption(.writeBufferWaterMark, value: .init(low: 256 << 10, high: 1 << 20))
            .childChannelOption(
                .recvAllocator,
                value: AdaptiveRecvByteBufferAllocator(minimum: 1 << 10, initial: 1 << 14, maximum: 1 << 17)
            )
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try context.configuration.prepare(channel)
                    // The TLS handshake falls under the same timeout as the API key.
                    if let certificate = context.configuration.certificate {
                        try channel.pipeline.syncOperations.addHandler(NIOSSLServerHandler(context: certificate()))
                    }
                    if context.configuration.implicitKey != nil {
                        try channel.pipeline.syncOperations.addHandler(BrowserGuard())
                    }
                    try channel.pipeline.syncOperations.addHandler(RedisConnection(context, on: channel.eventLoop))
                }
            }
            .bind(host: context.configuration.host, port: context.configuration.port).get()
        onRunning(server)
        await withDiscardingTaskGroup { group in
            group.addTask { await context.background.runAll() }
            await serve(until: server, quiescing)
            context.background.finish()
        }
    }

    /// Returns when the last client has disconnected.
    private func serve(until server: any Channel, _ quiescing: ServerQuiescingHelper) async {
        let allClosed = server.eventLoop.makePromise(of: Void.self)
        await withTaskCancellationOrGracefulShutdownHandler {
            try? await allClosed.futureResult.get()
        } onCancelOrGracefulShutdown: {
            quiescing.initiateShutdown(promise: allClosed)
        }
    }
}

/// Counters of clients and commands since the server started.
final class ClientCount: Sendable {
    private let count = Atomic(0)
    private let lastID = Atomic<Int64>(0)
    private let entered = Atomic<Int64>(0)
    private let commands = Atomic<Int64>(0)
    /// Blocked clients that no shard knows of, because their keys lie in several.
    let polling = Atomic(0)
    let start = NIODeadline.now()

    func enter() {
        entered.add(1, ordering: .relaxed)
        count.add(1, ordering: .relaxed)
    }

    func noteCommands(_ count: Int) { commands.add(Int64(count), ordering: .relaxed) }
    var enteredCount: Int64 { entered.load(ordering: .relaxed) }
    var commandCount: Int64 { commands.load(ordering: .relaxed) }
    func leave() { count.subtract(1, ordering: .relaxed) }
    func nextID() -> Int64 { lastID.add(1, ordering: .relaxed).newValue }
    var value: Int { count.load(ordering: .relaxed) }
}

/// What all sessions share.
final class SessionContext: Sendable {
    let service: any SortedSetService
    let gatekeeper: Gatekeeper
    let configuration: RedisConfiguration
    let logger: Logger
    let keyCaches: PerEventLoop<KeyCache>
    let coalescers: PerEventLoop<CommandCoalescer>
    let outboxes = PerEventLoop { Outbox($0, byteCountMax: SessionContext.outboxByteCountMax) }
    let clients: ClientCount
    let holdingTimes: HoldingTimes
    /// Runs the commands that need a task.
    let background = BackgroundTasks()
    /// Nil without other nodes.
    let forwarder: CommandForwarder?
    private static let outboxByteCountMax = 2048

    init(
        service: any SortedSetService, gatekeeper: Gatekeeper,
        configuration: RedisConfiguration, logger: Logger
    ) {
        self.service = service
        self.gatekeeper = gatekeeper
        self.configuration = configuration
        self.logger = logger
        clients = configuration.clients
        forwarder = CommandForwarder(service, configuration, background)
        holdingTimes = HoldingTimes(configuration.holdingBack)
        keyCaches = PerEventLoop { _ in KeyCache(service: service) }
        coalescers = PerEventLoop {
            CommandCoalescer(service, on: $0, replyByteCountMax: configuration.replyByteCountMax)
        }
    }

    var execution: CommandExecution { CommandExecution(service: service, configuration: configuration) }
    var courier: CrossingCourier { CrossingCourier(service, configuration) }
}
