import ClusterTopology
import LocalStorage
import Logging
import NATS
import NIOPosix
import NodeCalls
import NodeRuntime
import NodeSettings
import NodeStorage
import ServiceLifecycle
import StoragePorts

/// Mirrors of other regions. Each is a node of its own, which follows all shards of that region's mirrored log and owns none.
struct OpenMirrors {
    private(set) var nodes: [String: Node] = [:]
    /// The logs of those nodes, by region. The nodes close them.
    private(set) var logs: [String: [StreamLog]] = [:]

    init(_ context: StartContext, closing closer: inout Closer) async throws {
        let cluster = context.settings.cluster
        guard let (name, map) = try RegionsFile.region(of: cluster) else { return }
        for mirrored in cluster.regionMirrors {
            guard mirrored != name, let region = map.region(named: mirrored) else {
                throw StartError("region-mirrors: '\(mirrored)' is not another region")
            }
            guard let domain = region.logDomain else {
                throw StartError("region-mirrors: region '\(mirrored)' has no log_domain")
            }
            let logs = try await StreamLog.openGroups(
                cluster, name: region.cluster, originDomain: domain, context.logger, closing: &closer)
            let store = try context.directory.openStore(ofRegion: mirrored)
            closer.add(closedByNode: true) { store.close() }
            nodes[mirrored] = Self.node(mirrored, logs, store, context)
            self.logs[mirrored] = logs
        }
    }

    private static func node(
        _ region: String, _ logs: [StreamLog], _ store: RocksDBCheckpointStore, _ context: StartContext
    ) -> Node {
        var logger = context.logger
        logger[metadataKey: "mirror"] = "\(region)"
        let configuration = context.directory.nodeConfiguration(
            context.settings, incarnation: UInt64.random(in: 1 ... .max))
        var cluster = NodeCluster(logs: logs, membership: NobodyElse(), followerCount: 0)
        cluster.isMirror = true
        return Node(
            configuration: configuration, cluster: cluster, store: store, clock: SystemClock(),
            eventLoops: MultiThreadedEventLoopGroup.singleton, logger: logger)
    }

    /// A mirror that fails doesn't stop the node.
    var services: [ServiceGroupConfiguration.ServiceConfiguration] {
        nodes.values.map {
            .init(service: $0, successTerminationBehavior: .ignore, failureTerminationBehavior: .ignore)
        }
    }
}

/// A mirror owns nothing, so it doesn't need to know other nodes.
private struct NobodyElse: ClusterMembership {
    func view() -> ClusterView { ClusterView(profiles: [], standings: [:]) }
    func publish(_ notes: [ShardNote]) {}
}
