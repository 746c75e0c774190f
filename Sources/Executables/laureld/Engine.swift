import NATS
import ArgumentParser
import BackupStorage
import BackupTools
import Clustering
import ControlDatabase
import HostProcess
import LocalStorage
import NIOPosix
import NodeCalls
import NodeRuntime
import NodeSettings
import NodeStorage
import RedisFrontend
import ServiceLifecycle
import ShardEngine
import ShardModel
import StoragePorts
import Telemetry
import Tenancy

/// Where a node keeps its records: in files of its own, or in the log that a cluster shares.
enum Engine {
    case alone(SegmentedLog)
    case shared(OpenCluster, OpenMirrors, incarnation: UInt64)

    init(_ context: StartContext, closing closer: inout Closer) async throws {
        guard context.settings.cluster.name != nil else {
            let didSync: @Sendable (Double) -> Void = { Instrument.syncDuration.add($0) }
            let log = try context.directory.openLog(context.settings, didSync: Instrument.areOn ? didSync : nil) {
                context.console.say($0)
            }
            closer.add(closedByNode: true) { await log.close() }
            try context.directory.requireKnownEnd(of: log)
            self = .alone(log)
            return
        }
        if context.settings.limits == .small { throw StartError("limits: small is only for a standalone node") }
        // Mistakes in the file of regions are reported before anything is opened.
        _ = try RegionsFile.region(of: context.settings.cluster)
        try context.directory.requireNoStandaloneData()
        let incarnation = UInt64.random(in: 1 ... .max)
        let node = context.directory.nodeNumber
        let cluster = try await OpenCluster(context, node: node, incarnation: incarnation, closing: &closer)
        self = .shared(cluster, try await OpenMirrors(context, closing: &closer), incarnation: incarnation)
    }

    /// Differs between starts of the same node.
    var incarnation: UInt64 {
        switch self {
        case .alone(let log): log.openCount
        case .shared(_, _, let incarnation): incarnation
        }
    }

    var logs: [any CommitLog] {
        switch self {
        case .alone(let log): [log]
        case .shared(let cluster, _, _): cluster.logs
        }
    }

    /// Nil on a standalone node.
    private var cluster: OpenCluster? { if case .shared(let cluster, _, _) = self { cluster } else { nil } }

    func node(
        _ configuration: NodeConfiguration, _ context: StartContext, _ checkpoints: any CheckpointStore,
        limits: any ProjectLimits, orders: StoredOrders?, feed: NodeFeed?
    ) -> Node {
        var configuration = configuration
        if cluster != nil {
            configuration.shard.records = records(context.settings)
            configuration.pendingBytesMax = configuration.shard.records.pendingByteCountMax
        }
        return Node(
            configuration: configuration, log: logs[0], store: checkpoints, clock: SystemClock(),
            eventLoops: MultiThreadedEventLoopGroup.singleton, limits: limits, cluster: cluster?.nodeCluster(orders),
            feed: feed, logger: context.logger, progress: { context.console.show($0) })
    }

    /// How the space of a record is divided. Records of a shared log are shorter.
    func records(_ settings: Settings) -> RecordRoom {
        if settings.limits == .small { return .small }
        return RecordRoom(byteCountMax: logs.map(\.recordByteCountMax).min()! - LogRecord.headerByteCount - 8)
    }

    /// Services that start before the node and stop after it.
    var services: [any Service] { cluster.map { [$0.gossip, $0.names, $0.membership] } ?? [] }

    /// The source of backups of this node while it serves.
    func origin(
        _ context: StartContext, _ checkpoints: any CheckpointStore, _ control: SQLControlStore, _ node: Node
    ) -> StoredOrigin {
        let source = BackupManifest.Source(
            cluster: context.settings.cluster.name, node: context.directory.nodeNumber)
        return StoredOrigin(
            store: checkpoints, logs: logs, shardCount: context.directory.shardCount,
            laurel: Release.version, source: source, dump: control.dumper,
            aid: cluster.map { _ in SharedLogAid(node) })
    }

    /// Mirrors of other regions. Nil on a standalone node.
    var mirrors: OpenMirrors? {
        if case .shared(_, let mirrors, _) = self { mirrors } else { nil }
    }

    /// Connections to other nodes. Nil on a standalone node.
    func peers(
        _ context: StartContext, _ node: Node, _ jobs: NodeJobs, redis: RedisConfiguration, gatekeeper: Gatekeeper,
        history: HistoryGateway
    ) throws -> PeerTransport? {
        guard case .shared(let cluster, let mirrors, _) = self else { return nil }
        return try PeerTransport(
            context, node, jobs, cluster.membership, cluster.logs[0], mirrors, redis: redis, gatekeeper: gatekeeper,
            history: history)
    }
}
