package import Leaderboards
internal import Logging
internal import NIOPosix
import NodeCalls
package import ShardEngine
package import ShardModel
package import StoragePorts

/// Brings a shard of a backup from one of its checkpoints through the records behind it, with every check that a
/// starting node makes, but without a log or clock.
package final class ShardFolding: OfflineShard {
    package let id: ShardID
    private let recovery: ShardRecovery
    private(set) var recovered: RecoveredShard

    /// - Parameters:
    ///   - store: has a checkpoint of the shard; nil to begin before its first record
    package init(_ id: ShardID, from store: (any CheckpointStore)?) throws(RecoveryError) {
        self.id = id
        recovery = ShardRecovery(environment: .offline(store ?? NoStorage()))
        recovered = try recovery.loadCheckpoint(id)
        if store != nil, recovered.tail.number == 0 { throw .gap(id, "its checkpoint can't be used") }
    }

    package var number: UInt64 { recovered.tail.number }
    package var end: LogFoundation {
        LogFoundation(number: recovered.tail.number, epoch: recovered.tail.epoch, hash: recovered.tail.hash)
    }
    /// The shard's time.
    package var time: Timestamp { recovered.shard.time }

    /// False during a division, and before one that has led to the layout.
    package func isAtRest(in layout: ShardLayout) -> Bool { recovered.shard.isAtRest(in: layout) }

    /// The layout of a backup with `shardCount` shards. Precondition: this is its first shard, which has every order.
    package func layout(among shardCount: Int) -> ShardLayout {
        let dedications = recovered.shard.moves.division?.start.dedications.within(shardCount) ?? .none
        return ShardLayout(shardCount / dedications.sectionCount, dedications)
    }

    /// Applies the next record, computes its outcomes again, and compares them.
    package func apply(_ entry: LogEntry) throws(RecoveryError) {
        try recovery.apply(entry, to: &recovered)
        if let damage = recovered.damage { throw .gap(id, damage) }
    }

    /// Loads everything that isn't in memory, and checks it.
    package func loadAll() throws(RecoveryError) { _ = try recovery.loadAll(of: recovered.shard) }

    /// As `RestoreSource.intents`.
    package func intents(of project: String) throws -> [UInt64: [UInt8]] {
        try source(of: project, for: project).intents
    }

    package func change(
        loading keys: [LeaderboardKey], at time: Timestamp, _ body: (Shard, inout RecordBuilder) -> Void
    ) throws {
        let (shard, loader) = (recovered.shard, recovery.environment.loader(of: id))
        for key in keys {
            while case .leaderboard(let stored)? = shard.missing(for: key).first {
                shard.install(try loader.load(stored))
            }
        }
        var record = shard.makeRecord(at: max(time, shard.time))
        body(shard, &record)
    }

    /// Hands the shard over to a partial restore, which changes it.
    func source(of project: String, for destination: String) throws -> RestoreSource {
        try RestoreSource(
            recovered.shard, loader: recovery.environment.loader(of: id), project: project, destination: destination)
    }

    /// Precondition: everything is in memory.
    package var stateHash: ChainHash { recovered.shard.stateHash(withUsage: false) }
}

extension ShardEnvironment {
    /// An environment for work on stored data without a node.
    static func offline(
        _ store: any CheckpointStore, log: any CommitLog = NoStorage(),
        _ configuration: NodeConfiguration = NodeConfiguration()
    ) -> ShardEnvironment {
        let logger = Logger(label: "offline")
        return ShardEnvironment(
            configuration: configuration, table: ShardTable(configuredCount: configuration.shardCount),
            clock: SystemClock(), log: log, store: store, threads: NIOThreadPool(numberOfThreads: 1),
            quotas: QuotaUsage(nil), standing: NodeStanding(clock: SystemClock(), logger: logger), logger: logger,
            fail: { _ in }, inBackground: { _ in false })
    }
}
