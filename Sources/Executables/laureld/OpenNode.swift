import Admission
import BackupArchives
import Clustering
import ControlPlane
import CurlClients
import HTTPServing
import HostProcess
import IdentityProviders
import Jobs
import Leaderboards
import LocalStorage
import NIOCore
import NIOPosix
import NodeCalls
import NodeRuntime
import NodeSettings
import NodeStorage
import RedisFrontend
import Routing
import SQLDatabases
import ServiceLifecycle
import Sockets
import Tenancy
import UseCases
import Webhooks

/// The open parts of a node, and the services that run them.
struct OpenNode {
    let context: StartContext
    let transport: Transport
    let trust: OutboundTrust
    let engine: Engine
    let checkpoints: RocksDBCheckpointStore
    let control: OpenControlPlane
    let orders: StoredOrders?
    let history: OpenHistory?
    let node: Node
    let redis: RedisConfiguration
    /// Nil on a standalone node.
    let peers: PeerTransport?
    /// Nil without a continuous backup.
    let shipper: BackupShipper?
    /// Nil without a mail server.
    let mailer: MailOutbox?
    let servedAddress = ServedAddress()
    let dashboardAddress = ServedAddress()
    let listeners = ReadyAnnouncement.Listeners()
    let jobShares = JobShareCache()
    let jobs: NodeJobs
    let catchUp: CatchUp
    let webhookHealth = WebhookHealth()
    let liveBoards: LiveBoards
    let names: NameDirectory
    let watchdog: Watchdog
    /// What clients' connections begin with.
    let prepareConnections: @Sendable (any Channel) throws -> Void

    init(_ context: StartContext, _ transport: Transport, closing closer: inout Closer) async throws {
        self.context = context
        self.transport = transport
        trust = try OutboundTrust.configured(by: context)
        watchdog = Watchdog(
            MultiThreadedEventLoopGroup.singleton, limit: .seconds(context.settings.stuckSeconds),
            logger: context.logger)
        engine = try await Engine(context, closing: &closer)
        let checkpoints = try context.directory.openStore()
        closer.add(closedByNode: true) { checkpoints.close() }
        self.checkpoints = checkpoints
        let (key, isNew) = try context.directory.adminKey()
        control = try await OpenControlPlane(
            context, key: key, keySets: HTTPKeySetFetcher(client: CurlHTTPClient(.thirdParties(trust: trust))),
            log: engine.logs[0], closing: &closer)
        mailer = try MailOutbox(context, queue: control.store)
        if isNew {
            context.console.say(
                "Admin key for project 'default', shown only once and kept in \(context.directory.keyPath):")
            context.console.say("  \(key.text)")
        }
        var configuration = context.directory.nodeConfiguration(context.settings, incarnation: engine.incarnation)
        configuration.diskReserve = .open(context, checkpoints)
        let rings: SocketRings? =
            switch context.settings.socketMethod {
            case .automatic: SocketRings(logger: context.logger)
            case .ring: SocketRings(connectionCountMin: 0, logger: context.logger)
            case .plain: nil
            }
        prepareConnections = { try rings?.prepare($0) }
        redis = RedisConfiguration(context.settings, engine.records(context.settings), transport)
        orders = try await control.orders(context, node: configuration.node)
        history = try await OpenHistory(context, control, closing: &closer)
        node = engine.node(
            configuration, context, checkpoints,
            limits: DirectoryLimits(directory: control.directory, grace: control.grace), orders: orders,
            feed: history?.feed)
        jobs = NodeJobs(layout: { [node] in node.layout }) { [node, jobShares] in
            // A job that goes by an older share would leave work undone, and report none.
            await jobShares.renew(of: node)
            return await node.ownedShards()
        }
        peers = try engine.peers(
            context, node, jobs, redis: redis, gatekeeper: control.gatekeeper, history: HistoryGateway(history?.store))
        catchUp = peers?.catchUp ?? CatchUp(jobs, name: "\(context.settings.nodeName)")
        let access = control.directory
        let anonymity = AnonymityRegistry(
            contains: { access.usesAnonymity($0) }, insert: { try await access.recordAnonymity(in: $0) })
        if let peers {
            names = NameDirectory(peers.service, anonymity: anonymity)
        } else {
            names = NameDirectory(node, anonymity: anonymity)
        }
        shipper = try engine.shipper(context, checkpoints, control.store, history?.store, node)
        var live = LiveBoards.Configuration()
        live.addressCountMax = context.settings.httpStreamsPerAddress
        live.farewell = min(live.farewell, .seconds(context.settings.shutdownSeconds) / 4)
        liveBoards = LiveBoards(live, clock: SystemClock(), logger: context.logger)
    }

    /// Carries requests out, whichever node owns their shard.
    var service: AnyNodeService { peers?.service ?? node }

    /// All services in the order in which they start. They stop in reverse order.
    func services(within deadline: StopDeadline, _ telemetry: NodeTelemetry) async throws -> [ServiceGroupConfiguration
        .ServiceConfiguration]
    {
        let bookkeeper = bookkeeper
        try await bookkeeper.storeBaseline()
        await peers?.regions?.mover.checkVersions()
        // All nodes of a cluster have the same counters, so one of them writes.
        let usage = control.usageWriter(
            of: service, named: peers == nil ? context.directory.nodeName : "cluster", context.logger,
            isDue: isResponsible)
        let anomalies = control.anomalyWatch(of: service, named: context.directory.nodeName, context.logger)
        let lookups = NamedService(description: "name lookups") { [names] in
            await cancelWhenGracefulShutdown { await names.runLookups() }
        }
        let revocations = NamedService(description: "revocations") { [service, gatekeeper = control.gatekeeper] in
            await cancelWhenGracefulShutdown {
                await gatekeeper.followRevocations { try await service.revocations(in: $0, known: $1) }
            }
        }
        let reporter = control.usageReporter(to: service, context.logger)
        addChecks()
        node.addJobs(to: jobs)
        jobs.add("billing", bookkeeper.rounds, to: .reading)
        var services = Self.named(telemetry.services(probing: probes, watchdog, context, deadline))
        services += Self.named(transport.services + engine.services)
        services += Self.named([LogGuard(engine, node, context)])
        services += engine.mirrors?.services ?? []
        services += Self.named([orders, peers?.links, control.directory, control.gatekeeper, control.audit])
        // If the node fails, the servers must end by themselves: NIO hits an assertion when a server is cancelled while
        // it accepts a connection, and the reason of the failure would be lost.
        services.append(.init(deadline.noting(node), failureTerminationBehavior: .gracefullyShutdownGroup))
        // Stops just before the node, to ship the last writes of all later services.
        services += Self.named([shipper])
        services += Self.named(peers?.services ?? [])
        services += Self.named([ClockMonitor(context, node, control.store, peers)])
        // These stop after the servers and before the node, so their last writes are complete.
        services += Self.named([usage, bookkeeper])
        // The reporter stops before them, when the servers have ended and nothing more can be counted.
        services += Self.named([reporter, anomalies, lookups, revocations, control.pepperWatch])
        services += Self.named(databaseJobs + historyJobs + retentionJobs + accessJobs + usageJobs(reporter, usage))
        services += Self.named([settler, crossingFinisher, history == nil ? nil : backpressure, try subscriptionJob()])
        let demonstration = try await demonstrationService(isResponsible: isResponsible)
        let mailing: [(any Service)?] = [
            mailer.map { awaited($0.job(when: node.standing.mayDeliver), in: .deliveries) }, heldResultWatch,
            rejectionWatch,
        ]
        services += Self.named(mailing + [runSender, liveBoards, demonstration])
        let (http, redis) = (httpServer(), redisServer())
        let (admin, dashboard) = try adminServers(anomalies)
        let servers = [
            ("http", http), ("redis", redis), ("redis-local", try localRedisServer()), ("admin", admin),
            ("dashboard", dashboard),
        ]
        let announcement = ReadyAnnouncement(
            service: service, listeners: listeners, serverCount: servers.count { $0.1 != nil }, console: context.console
        ) { [watchdog, node, context] in watchdog.watch(node, logger: context.logger) }
        services.append(.init(announcement))
        for case (let key, let server?) in servers {
            services.append(.init(deadline.listener(server, for: key, context.settings)))
        }
        // Stops before the servers, which would wait for those requests.
        let waits = NamedService(description: "catching up") { [jobs] in
            try? await gracefulShutdown()
            jobs.stop()
        }
        let stop = deadline.service { [node, context] in await Self.leaveLoadBalancer(node, context.settings) }
        services += [.init(waits), .init(stop)]
        return services
    }

    /// Fails `/readyz` and keeps serving, since a request that meets a closing connection is lost.
    ///
    /// A standalone node has nobody to leave its clients to, and a cluster on loopback is for trying things out.
    private static func leaveLoadBalancer(_ node: Node, _ settings: Settings) async {
        guard let host = settings.cluster.gossip?.host, !IPAddress.isLoopback(host: host),
            await node.readiness() == .ready
        else { return }
        node.standing.announceLeaving()
        try? await Task.sleep(for: min(.seconds(5), .seconds(settings.shutdownSeconds) / 6))
    }

    /// Where webhooks may be sent.
    var webhookRules: TargetRules { TargetRules(allowing: context.settings.webhookRanges) }

    private static func named(_ services: [(any Service)?]) -> [ServiceGroupConfiguration.ServiceConfiguration] {
        services.compactMap { $0 }.map { .init($0) }
    }
}

extension ServiceGroupConfiguration.ServiceConfiguration {
    /// Names a service without a description after its type. The default lists all its fields, which slows the start.
    fileprivate init(_ service: any Service, failureTerminationBehavior: TerminationBehavior = .cancelGroup) {
        self.init(
            service: service, failureTerminationBehavior: failureTerminationBehavior,
            serviceName: (service as? any CustomStringConvertible)?.description ?? "\(type(of: service))")
    }
}
