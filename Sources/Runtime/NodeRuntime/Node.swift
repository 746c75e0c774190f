internal import AsyncIO
internal import ClusterTopology
internal import Leaderboards
package import Logging
package import NIOCore
internal import NIOPosix
package import NodeCalls
internal import ServiceLifecycle
internal import ShardEngine
package import StoragePorts
internal import Synchronization

/// A node: shards on the event loops, which share one log and one checkpoint store.
///
/// `run` recovers every shard and serves until it is told to stop. Then it rejects new commands, makes the last records
/// durable, takes a last checkpoint, and closes log and store. Before and after serving, commands get `.unavailable`.
package final class Node: Service, Sendable {
    package let configuration: NodeConfiguration
    let environment: ShardEnvironment
    package var clock: any NodeClock { environment.clock }
    let eventLoops: any EventLoopGroup
    private let state = Mutex(State())
    /// Whether `state` is ready. Every request asks.
    private let isReady = Atomic(false)
    private let failure: AsyncStream<String>
    private let background = BackgroundTasks()
    let cluster: NodeCluster?
    private let reportRecovery: @Sendable (RecoveryProgress) -> Void
    /// Nil if nothing reads the node's events.
    let feed: FeedKeeper?
    let jointQueue: JointQueue?

    private struct State {
        var readiness = Readiness.starting("recovering")
        var keeper: ShardKeeper?
        var localShards: LocalShards?
    }

    /// Makes a node that shares its shards with others. It owns none until it has claimed some.
    package convenience init(
        configuration: NodeConfiguration, cluster: NodeCluster, store: any CheckpointStore, clock: any NodeClock,
        eventLoops: any EventLoopGroup, limits: (any ProjectLimits)? = nil, feed: NodeFeed? = nil, logger: Logger
    ) {
        self.init(
            configuration: configuration, log: cluster.logs[0], store: store, clock: clock, eventLoops: eventLoops,
            limits: limits, cluster: cluster, feed: feed, logger: logger)
    }

    /// - Parameters:
    ///   - eventLoops: where shards run; preferably the loops that serve their clients
    ///   - limits: the plans of projects; nil if nothing is limited
    ///   - feed: the reader of the node's events; nil if there is none
    ///   - progress: called with the progress of recovery
    package init(
        configuration: NodeConfiguration, log: any CommitLog, store: any CheckpointStore, clock: any NodeClock,
        eventLoops: any EventLoopGroup, limits: (any ProjectLimits)? = nil, cluster: NodeCluster? = nil,
        feed: NodeFeed? = nil, logger: Logger,
        progress: @escaping @Sendable (RecoveryProgress) -> Void = { _ in }
    ) {
        self.configuration = configuration
        self.eventLoops = eventLoops
        self.cluster = cluster
        let (failure, failed) = AsyncStream.makeStream(of: String.self, bufferingPolicy: .bufferingOldest(1))
        self.failure = failure
        reportRecovery = progress
        environment = ShardEnvironment(
            configuration: configuration, table: ShardTable(configuredCount: configuration.shardCount), clock: clock,
            log: log,
            ownership: cluster.map { SharedOwnership($0, store: store, me: NodeID(configuration.node)) }, store: store,
            threads: NIOThreadPool(numberOfThreads: 2), quotas: QuotaUsage(limits),
            standing: NodeStanding(clock: clock, logger: logger), logger: logger,
            fail: { failed.yield($0) },
            inBackground: background.run)
        jointQueue = JointQueue(environment, eventLoops: eventLoops)
        self.feed = feed.map { [environment] in FeedKeeper($0, environment: environment) }
    }

    package func run() async throws {
        // They store checkpoints and apply followers' records, and would interrupt the event loop that hands those over.
        SchedulingPolicy.batch.apply(toThreadsOf: environment.threads.start)
        environment.loadingThreads.start()
        BackgroundFreeing.start()
        environment.ownership?.exchange.verifier.start()
        do {
            try await serve()
        } catch {
            setReadiness(.failed("\(error)"))
            await close()
            throw error
        }
        await close()
    }

    private func serve() async throws {
        let shards = try await makeShards()
        await feed?.storeStartingPoints()
        let table = environment.table
        let grow: ShardTable.Maker = { [self] id in
            let shard = makeVacant(id)
            _ = background.run { await shard.run() }
            return shard
        }
        table.open(shards, growingBy: cluster == nil ? nil : grow)
        let keeper = cluster.map { ShardKeeper($0, shards: shards, environment: environment, feed: feed?.inbox) }
        let housekeeping = Housekeeping(environment: environment, feed: feed)
        await housekeeping.countUsage(of: shards, at: shards.inspect { $0.usageStamp })
        state.withLock { $0.keeper = keeper }
        environment.ownership?.revision.ofMembers = cluster?.membership.members().commonRevision
        setReadiness(.ready)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for shard in shards { group.addTask { await shard.run() } }
            // Work of shards that must wait and has no task of its own.
            group.addTask { await self.background.runAll() }
            if let keeper { group.addTask { await keeper.run() } }
            var failure: NodeFailure?
            do {
                try await serveUntilStopped(housekeeping)
                setReadiness(.stopping)
            } catch let error as NodeFailure {
                setReadiness(.failed(error.reason))
                failure = error
            } catch is CancellationError {
                setReadiness(.stopping)
            }
            await keeper?.stop(handsOver: failure == nil)
            // After a failure, too: a shard that isn't stopped waits for commands for ever, and this task group for the
            // shard.
            table.stopGrowing()
            for shard in table.all { await shard.stop() }
            background.finish()
            try await group.waitForAll()
            if let failure { throw failure }
            // Nothing changes any more.
            await housekeeping.takeDueCheckpoints()
        }
    }

    private func makeShards() async throws -> [ShardActor] {
        guard cluster == nil else {
            return (0..<configuration.shardCount).map { makeVacant(ShardID(UInt16($0))) }
        }
        let recovery = ShardRecovery(environment: environment, progress: reportRecovery)
        return try await recovery.makeActors(on: eventLoops)
    }

    private func makeVacant(_ id: ShardID) -> ShardActor {
        ShardActor(
            RecoveredShard(shard: Shard(id: id, settings: configuration.shard)), on: eventLoops.next(),
            environment: environment)
    }

    private func serveUntilStopped(_ housekeeping: Housekeeping) async throws {
        try await withGracefulShutdownHandler {
            try await withThrowingTaskGroup(of: Void.self) { services in
                services.addTask { try await housekeeping.run() }
                services.addTask { for await reason in self.failure { throw NodeFailure(reason: reason) } }
                if let feed = self.feed { services.addTask { await feed.run() } }
                services.addTask { try? await gracefulShutdown() }
                // The first one to end decides: a failed shard throws, a shutdown returns.
                defer { services.cancelAll() }
                try await services.next()
            }
        } onGracefulShutdown: {
            self.setReadiness(.stopping)
        }
    }

    /// Also called for a node that never ran.
    package func close() async {
        await environment.log.close()
        for log in cluster?.logs.dropFirst() ?? [] { await log.close() }
        let store = environment.store
        environment.ownership?.exchange.shelf.stop()
        try? await environment.ownership?.exchange.verifier.shutdownGracefully()
        try? await environment.loadingThreads.shutdownGracefully()
        try? await environment.threads.runIfActive { store.close() }
        try? await environment.threads.shutdownGracefully()
        environment.table.close()
    }

    private func setReadiness(_ readiness: Readiness) {
        let isLocal = readiness == .ready && cluster == nil
        let localShards = isLocal ? LocalShards(environment.table.all.map { ($0, $0.eventLoop) }) : nil
        state.withLock { state in
            (state.readiness, state.localShards) = (readiness, localShards)
            isReady.store(readiness == .ready, ordering: .releasing)
        }
    }

    /// Lets this node ask others for checkpoints.
    package func use(_ links: any PeerLinks) { environment.ownership?.exchange.use(links) }

    package var standing: NodeStanding { environment.standing }

    package func readiness() async -> Readiness {
        let phase = state.withLock { $0.readiness }
        return phase == .ready ? standing.readiness : phase
    }

    /// Whether this node does what one node of a cluster does for all: the owner of the first shard does.
    package func ownsFirstShard() async -> Bool { await (try? shards().first)?.role == .owner }

    /// How far the history is. Nil if there is none.
    package func feedStatus() async -> FeedStatus? {
        guard let feed else { return nil }
        var status = await feed.status()
        if let keeper { status.waitingRecords = await feed.waitingRecords(before: await keeper.lastNumbers) }
        return status
    }

    /// Nil for a standalone node, and before the node serves.
    var keeper: ShardKeeper? { state.withLock { $0.keeper } }
    var orders: (any ClusterOrders)? { cluster?.orders }

    // MARK: Shards

    package var localShards: LocalShards? { state.withLock { $0.localShards } }

    /// The shards; throws unless the node serves.
    func shards() throws(ServiceError) -> [ShardActor] {
        let (shards, readiness) = (environment.table.all, state.withLock { $0.readiness })
        switch readiness {
        case .ready where !shards.isEmpty: return shards
        case .starting, .ready, .cutOff, .replaced, .duplicate: throw .starting
        case .stopping: throw .stopping
        case .failed(let reason): throw .unavailable(reason, retryAfter: 5)
        }
    }

    func shard(of key: LeaderboardKey) throws(ServiceError) -> ShardActor {
        try shard(at: place(of: key))
    }

    func shard(at place: ShardPlace) throws(ServiceError) -> ShardActor {
        if isReady.load(ordering: .acquiring), let shard = environment.table.actor(at: place.index) { return shard }
        let shards = try shards()
        // Another node may have heard of a division first.
        guard place.index < shards.count else { throw .unavailable("there is no shard \(place.index)", retryAfter: 5) }
        return shards[place.index]
    }
}

/// A shard has failed, so the node ends instead of giving wrong answers.
package struct NodeFailure: Error, CustomStringConvertible {
    package let reason: String
    package var description: String { reason }
}
