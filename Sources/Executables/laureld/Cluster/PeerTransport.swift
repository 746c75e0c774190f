import ClusterTopology
import Clustering
import Logging
import NATS
import NIOCore
import NIOPosix
import NodeCalls
import NodeLink
import NodeRuntime
import NodeSettings
import RedisFrontend
import Routing
import ServiceLifecycle
import Sockets
import Telemetry
import Tenancy

/// Carries requests out, whichever node owns their shard.
typealias AnyNodeService = any LeaderboardService & SortedSetService & UsageService

/// The connections between the nodes of a cluster, and to other regions.
struct PeerTransport {
    let service: any LeaderboardService & UsageService & ShardRouting
    /// The same within this region.
    let routed: RoutedService
    /// Nil if there is only one region.
    let regions: RegionInspector?
    let regionMonitor: RegionMonitor?
    /// Stop after the node: when it ends it asks other nodes who can take its shards.
    let links: NodeLinks
    /// The other nodes that are present.
    let otherNodes: @Sendable () -> [UInt64]
    let catchUp: CatchUp
    /// In the order in which they start.
    let services: [any Service]

    init(
        _ context: StartContext, _ node: Node, _ jobs: NodeJobs, _ directory: GossipMembership, _ log: StreamLog,
        _ mirrors: OpenMirrors,
        redis: RedisConfiguration, gatekeeper: Gatekeeper, history: HistoryGateway
    ) throws {
        let cluster = context.settings.cluster
        let (security, watcher) = try Self.security(cluster, context.logger)
        var configuration = NodeLinkConfiguration(
            cluster: cluster.name ?? "", node: node.configuration.node, security: security)
        if let listen = cluster.listen { (configuration.host, configuration.port) = listen }
        let loops = MultiThreadedEventLoopGroup.singleton
        let links = NodeLinks(
            configuration: configuration, directory: directory, eventLoops: loops, logger: context.logger)
        self.links = links
        let me = node.configuration.node
        otherNodes = { directory.members().filter(\.isPresent).map(\.id.number).filter { $0 != me } }
        gatekeeper.spreadAccountNews { [otherNodes] in await AccountExchange.tell($0, to: otherNodes(), through: links)
        }
        node.use(links)
        let limits = gatekeeper.cluster.map {
            LimitExchange(
                limits: $0, node: me, membership: directory, links: links,
                timeout: .milliseconds(cluster.leaseMilliseconds))
        }
        let holdings = HoldingsExchange(node: node, membership: directory, links: links, logger: context.logger)
        jobs.add("fetching quota usage", holdings.rounds, to: .reading)
        let peers = CatchUp.Peers(links) {
            directory.members().filter { $0.isPresent && $0.id.number != me }.map { ($0.id.number, $0.title) }
        }
        let catchUp = CatchUp(jobs, name: "\(context.settings.nodeName) (\(NodeID(me)))", peers: peers)
        let settings = try SettingsExchange(context)
        let reach = ReachExchange(node, weight: cluster.weight, directory, links, log)
        context.checks.add { reach.faults }
        // The handlers call the node itself, so that a forwarded request isn't forwarded again.
        let handlers: [(any PeerHandler)?] = [
            ClockExchange(),
            PeerService(node), RedisPeerService(node, configuration: redis), TraceHandler(PeerService(node)),
            settings, DiagnosticsExchange(context: context),
            RefusalExchange(gatekeeper: gatekeeper), TrafficExchange(gatekeeper: gatekeeper),
            AccountExchange(gatekeeper: gatekeeper), limits, holdings, jobs, reach, links,
        ]
        let server = PeerServer(
            configuration: configuration, handlers: handlers.compactMap { $0 }, eventLoops: loops,
            onRunning: whenListening { context.console.say("Laurel takes calls of other nodes on \($0)") },
            logger: context.logger)
        let routed = RoutedService(node, links: links, directory: directory)
        let regions = try RegionTransport(
            context, routed, forClients: RoutedService(node, links: links, directory: directory), configuration,
            mirrors, redis: redis, history: history, catchUp: catchUp)
        self.catchUp = regions?.catchUp ?? catchUp
        self.routed = routed
        self.regions = regions?.inspector
        regionMonitor = regions?.monitor
        service = regions?.service ?? routed
        let own: [(any Service)?] = [watcher, server, reach, limits, holdings]
        let comparison = settings.job(of: me, among: directory, through: links)
        services = own.compactMap { $0 } + [comparison] + (regions?.services ?? [])
    }

    /// How nodes authenticate each other, and the service that renews their certificates.
    private static func security(
        _ cluster: ClusterSettings, _ logger: Logger
    ) throws -> (LinkSecurity, watcher: (any Service)?) {
        if cluster.isCleartext { return (.cleartextOnLoopback, nil) }
        let certificates: PeerCertificates
        do {
            certificates = try PeerCertificates(
                certificate: cluster.certificate ?? "", key: cluster.key ?? "", authority: cluster.authority ?? "",
                logger: logger)
        } catch {
            throw StartError("the cluster's certificates: \(error.description)")
        }
        return (
            .mutualTLS(server: { certificates.server }, client: { certificates.client }),
            certificates.watcher
        )
    }
}
