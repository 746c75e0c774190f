import NodeCalls
import Synchronization
import ClusterTopology
import Clustering
import NIOCore
import NIOPosix
import NodeLink
import NodeRuntime
import NodeSettings
import RedisFrontend
import Routing
import ServiceLifecycle
import Telemetry

/// The connections to other regions, and the gateway that takes their calls.
struct RegionTransport {
    let service: RegionalService
    let inspector: RegionInspector
    let monitor: RegionMonitor
    /// Waits in a leaderboard's home region.
    let catchUp: CatchUp
    /// In the order in which they start.
    let services: [any Service]

    /// Nil if there is only one region.
    ///
    /// - Parameters:
    ///   - routed: carries requests of other regions out within this one
    ///   - forClients: the same for this node's clients, with limits of its own
    init?(
        _ context: StartContext, _ routed: RoutedService, forClients: RoutedService,
        _ configuration: NodeLinkConfiguration,
        _ mirrors: OpenMirrors, redis: RedisConfiguration, history: HistoryGateway, catchUp: CatchUp
    ) throws {
        let cluster = context.settings.cluster
        guard let path = cluster.regionsFile, let (name, map) = try RegionsFile.region(of: cluster) else { return nil }
        let loops = MultiThreadedEventLoopGroup.singleton
        // The gateways report epochs to the routing, which is created after them.
        let listener = Mutex<RegionRouting?>(nil)
        let gateways = RegionGateways(
            name, of: map, configuration: configuration, eventLoops: loops, logger: context.logger,
            heard: { greeting in listener.withLock { $0 }?.note(epoch: greeting.epoch, of: greeting.region) })
        let routing = RegionRouting(name, of: map, links: gateways, moved: routed.node.homes)
        listener.withLock { $0 = routing }
        service = RegionalService(forClients, routing, mirrors: mirrors.nodes)
        var regional = catchUp
        regional.homes = { key in
            let home = routing.home(of: key)
            return home == name ? nil : (home, gateways)
        }
        self.catchUp = regional
        let mover = HomeMover(service, logger: context.logger)
        for (mirrored, node) in mirrors.nodes { node.use(CheckpointOrigin(mirrored, links: gateways)) }
        let watcher = RegionsWatcher(path, map, logger: context.logger) { gateways.use($0) }
        inspector = RegionInspector(
            routing: routing, gateways: gateways, watcher: watcher, mirrors: mirrors, mover: mover)
        let monitor = RegionMonitor(inspector, service, logger: context.logger)
        self.monitor = monitor
        context.checks.add { monitor.faults }
        var services: [any Service] = [gateways, watcher, mover, monitor]
        if let listen = cluster.regionListen {
            var configuration = configuration
            (configuration.host, configuration.port) = listen
            configuration.node = RegionGateways.number
            let gateway = GatewayService(routed, routing, mirrors: mirrors.nodes)
            services.append(
                PeerServer(
                    configuration: configuration,
                    handlers: [gateway, RedisGatewayService(routed, gateway, configuration: redis), history, catchUp],
                    eventLoops: loops,
                    onRunning: whenListening {
                        context.console.say("Laurel takes calls of other regions on \($0) for region \(name)")
                    }, logger: context.logger))
        }
        self.services = services
    }
}
