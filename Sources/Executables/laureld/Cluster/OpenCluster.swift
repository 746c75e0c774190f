import ArgumentParser
import ClusterTopology
import Clustering
import HostProcess
import NATS
import NIOCore
import NIOPosix
import NodeCalls
import NodeRuntime
import NodeSettings
import NodeStorage
import ServiceLifecycle
import Sockets

/// The log that a cluster's nodes share, and the membership that gossip reports.
struct OpenCluster {
    let logs: [StreamLog]
    let marks: ShardMarks
    let gossip: GossipService
    let membership: GossipMembership
    let names: any Service
    private let lease: LeaseTerms
    private let settings: Settings

    /// - Parameter incarnation: of this start
    init(
        _ context: StartContext, node: UInt64, incarnation: UInt64, closing closer: inout Closer
    ) async throws {
        settings = context.settings
        var cluster = settings.cluster
        if cluster.createsLogOnce, !context.directory.hasStore { cluster.createsLog = true }
        marks = ShardMarks(rows: try context.directory.shardMarks(inCluster: cluster.name ?? "").read())
        let keys = try GossipKeyRing.read(cluster.keyFile ?? "")
        lease = LeaseTerms(duration: .milliseconds(cluster.leaseMilliseconds))
        let names = try await GossipResolver(settings, context.logger)
        let gossipConfiguration = try await Self.gossip(
            settings, names, node: node, keys, DeclaredLease(lease, incarnation: incarnation))
        logs = try await StreamLog.openGroups(
            cluster, name: cluster.name ?? "", originDomain: nil, shardCount: settings.shardCount, context.logger,
            closing: &closer)
        gossip = GossipService(
            gossipConfiguration, on: MultiThreadedEventLoopGroup.singleton.next(), logger: context.logger
        ) { address in
            context.console.say("Laurel gossips on \(address.text) in cluster \(gossipConfiguration.cluster)")
        }
        self.names = names.refreshJob(for: gossip)
        membership = GossipMembership(
            gossip, id: NodeID(node), description: gossipConfiguration.description, incarnation: incarnation)
    }

    func nodeCluster(_ orders: StoredOrders?) -> NodeCluster {
        var nodeCluster = NodeCluster(
            logs: logs, membership: membership, terms: lease, followerCount: settings.cluster.followers, orders: orders)
        nodeCluster.marks = marks
        nodeCluster.keeping.keep = .seconds(settings.cluster.logKeepSeconds)
        // The part of the time for a stop that may be spent waiting for the log.
        let logPatience = Duration.seconds(settings.shutdownSeconds) / 2
        nodeCluster.limitLogs = { [logs] isOverdue in
            for log in logs { log.limit(to: isOverdue ? .zero : logPatience) }
        }
        return nodeCluster
    }

    private static func gossip(
        _ settings: Settings, _ names: GossipResolver, node: UInt64, _ keys: GossipKeyRing, _ lease: DeclaredLease
    ) async throws -> UDPGossipConfiguration {
        let cluster = settings.cluster
        let own = try await names.own()
        let services = names.services(at: own).merging([.name: settings.nodeName, .lease: lease.description]) { $1 }
        let description = try NodeDescription(
            endpoint: own, services: services, weight: cluster.weight, zone: Zone(cluster.zone),
            pools: [Pool(cluster.pool)],
            version: LogRevision.version(ofRelease: Release.version))
        var seeds: [Endpoint] = []
        for seed in cluster.seeds { seeds += await names.resolve(seed) }
        return UDPGossipConfiguration(
            id: NodeID(node), cluster: cluster.name!, host: names.listening.host, port: Int(names.listening.port),
            description: description,
            seeds: seeds, keys: keys)
    }
}
