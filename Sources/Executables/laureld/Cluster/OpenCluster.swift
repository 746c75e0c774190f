import ArgumentParser
import CommitLogs
import Gossip
import HostProcess
import JetStreamLog
import LaureldSettings
import Logging
import NATSClient
import NIOCore
import NIOPosix
import NodeCalls
import NodeRuntime
import Placement
import ServiceLifecycle
import UDPGossip

/// The log that a cluster's nodes share, and the membership that gossip reports.
struct OpenCluster {
    let logs: [StreamLog]
    let gossip: GossipService
    let membership: GossipMembership
    let names: NameWatcher
    let lease: LeaseTerms
    let followers: Int
    let logKeep: Duration
    /// The part of the time for a stop that may be spent waiting for the log.
    private let logPatience: Duration

    /// - Parameter incarnation: of this start
    init(
        _ context: StartContext, node: UInt64, incarnation: UInt64, closing closer: inout Closer
    ) async throws {
        let settings = context.settings
        var cluster = settings.cluster
        if cluster.createsLogOnce, !context.directory.hasStore { cluster.createsLog = true }
        let keys = try Self.keys(cluster)
        lease = LeaseTerms(duration: .milliseconds(cluster.leaseMilliseconds))
        let names = try await GossipNames(settings, context.logger)
        let gossipConfiguration = try await Self.gossip(
            settings, names, node: node, keys, DeclaredLease(lease, incarnation: incarnation))
        logs = try await Self.openLogs(
            cluster, name: cluster.name ?? "", originDomain: nil, shardCount: settings.shardCount, context.logger,
            closing: &closer)
        followers = cluster.followers
        logKeep = .seconds(cluster.logKeepSeconds)
        logPatience = Duration.seconds(settings.shutdownSeconds) / 2
        gossip = GossipService(
            gossipConfiguration, on: MultiThreadedEventLoopGroup.singleton.next(), logger: context.logger
        ) { address in
            context.console.say("Laurel gossips on \(address.text) in cluster \(gossipConfiguration.cluster)")
        }
        self.names = NameWatcher(names: names, cluster: cluster, gossip: gossip, logger: context.logger)
        membership = GossipMembership(
            gossip, id: NodeID(node), description: gossipConfiguration.description, incarnation: incarnation)
    }

    func nodeCluster(_ orders: StoredOrders?) -> NodeCluster {
        var nodeCluster = NodeCluster(
            logs: logs, membership: membership, terms: lease, followerCount: followers, orders: orders)
        nodeCluster.keeping.keep = logKeep
        nodeCluster.limitLogs = { [logs, logPatience] isOverdue in
            for log in logs { log.limit(to: isOverdue ? .zero : logPatience) }
        }
        return nodeCluster
    }

    /// - Parameters:
    ///   - name: the cluster whose log it is
    ///   - originDomain: the JetStream domain that the log is mirrored from, if it is another region's
    ///   - shardCount: the number with which the cluster began; nil for a mirror
    static func openLogs(
        _ cluster: ClusterSettings, name: String, originDomain: String?, shardCount: Int? = nil, _ logger: Logger,
        closing closer: inout Closer
    ) async throws -> [StreamLog] {
        let access = try LogAccess(cluster)
        var logs: [StreamLog] = []
        for number in 0..<cluster.logGroups {
            guard let group = LogGroup(cluster: name, number: number, count: cluster.logGroups) else {
                throw StartError("cluster: '\(name)' is not the name of a cluster")
            }
            var options = StreamLogOptions(group: group, client: access.client, inspection: access.inspection)
            options.createsStream = cluster.createsLog
            options.originDomain = originDomain
            options.byteCountMax = cluster.logBytesMax
            if let shardCount {
                options.commonSettings = ["shards": shardCount, "cluster-log-groups": cluster.logGroups]
            }
            let log: StreamLog
            do {
                log = try await StreamLog.open(options, logger: logger) { notice in
                    if case .unproven = notice {
                        logger.warning("log group \(number): \(notice)")
                    } else {
                        logger.error("log group \(number): \(notice)")
                    }
                }
            } catch {
                throw StartError("the cluster's log can't be used: \(error)\(Self.advice(for: error))")
            }
            closer.add(closedByNode: true) { await log.close() }
            logs.append(log)
        }
        logger.info("NATS: the log of \(name) is open")
        return logs
    }

    /// The settings to look at, as a sentence to append. The log itself doesn't know their names.
    private static func advice(for error: any Error) -> String {
        guard let error = error as? StreamLogOpenError else { return "" }
        switch error {
        case .unreachable:
            return ". Check cluster-log, cluster-log-password and cluster-log-tls; log-level debug shows each attempt"
        case .unproven: return ". Check cluster-log-system-user and cluster-log-system-password"
        case .noStream:
            return ". Check cluster and cluster-log-groups; only a new cluster's first start needs cluster-log-create"
        case .drift(let fields) where fields.contains(where: { $0.hasPrefix("max_bytes") }):
            return ". cluster-log-bytes must be the streams' max_bytes"
        case .failed(let reason) where reason.contains("insufficient storage"):
            return ". Each server's max_file_store needs room for cluster-log-groups times cluster-log-bytes"
        default: return ""
        }
    }

    private static func gossip(
        _ settings: Settings, _ names: GossipNames, node: UInt64, _ keys: GossipKeyRing, _ lease: DeclaredLease
    ) async throws -> UDPGossipConfiguration {
        let cluster = settings.cluster
        let own = try await names.own()
        let services = names.services(at: own).merging([.name: settings.nodeName, .lease: lease.description]) { $1 }
        let description = try NodeDescription(
            endpoint: own, services: services, weight: cluster.weight, zone: Zone(cluster.zone),
            version: LogRevision.version(ofRelease: Laureld.configuration.version))
        var seeds: [Endpoint] = []
        for seed in cluster.seeds { seeds += await names.resolve(seed) }
        return UDPGossipConfiguration(
            id: NodeID(node), cluster: cluster.name!, host: names.listening.host, port: Int(names.listening.port),
            description: description,
            seeds: seeds, keys: keys)
    }

    private static func keys(_ cluster: ClusterSettings) throws -> GossipKeyRing {
        let path = cluster.keyFile ?? ""
        let text: String
        do { text = try TextFile.read(path) } catch { throw StartError("cluster-keys: \(error)") }
        var keys: [GossipKey] = []
        for (index, line) in text.split(whereSeparator: \.isNewline).enumerated() {
            let parts = line.split(separator: " ")
            guard parts.count == 2, let id = UInt32(parts[0]), let secret = bytes(parts[1]),
                let key = GossipKey(id: id, secret: secret)
            else {
                throw StartError("cluster-keys: line \(index + 1) of \(path) is not a number and 64 hexadecimal digits")
            }
            keys.append(key)
        }
        guard let first = keys.first, let ring = GossipKeyRing(keys, sendingBy: first.id) else {
            throw StartError("cluster-keys: \(path) has no key, more than 8 keys, or two keys with the same number")
        }
        return ring
    }

    private static func bytes(_ text: Substring) -> [UInt8]? {
        guard text.utf8.count.isMultiple(of: 2) else { return nil }
        var bytes: [UInt8] = []
        var rest = text
        while !rest.isEmpty {
            guard let byte = UInt8(rest.prefix(2), radix: 16) else { return nil }
            bytes.append(byte)
            rest = rest.dropFirst(2)
        }
        return bytes
    }
}
