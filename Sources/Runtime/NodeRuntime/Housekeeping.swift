import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

/// Recurring work: closes seasons, deletes what has expired, counts what projects have, takes checkpoints, gives memory
/// and log space back.
struct Housekeeping: Sendable {
    let environment: ShardEnvironment
    /// May need records that nothing else needs.
    var feed: FeedKeeper?

    var shards: [ShardActor] { environment.table.all }
    private var rounds: NodeRounds { environment.rounds }

    /// Runs until cancelled.
    func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                var isBehind = false
                while true {
                    if !isBehind { try await rounds.dueWork.pause(for: .milliseconds(500), on: environment.clock) }
                    let round = rounds.dueWork.begin()
                    let due = await shards.matching { $0.hasDueWork() }
                    isBehind = try await doDueWork(in: due)
                    // Each visit waits for two threads, which adds up when all shards are closing seasons.
                    let others = await due.matching { $0.hasOtherDueWork }
                    await attempt("delete expired sets", in: others) { try await $0.deleteExpiredSets() }
                    let deadline = environment.clock.uptime() + .milliseconds(250)
                    for shard in others { await shard.searchLeaders(until: deadline) }
                    for shard in others { await shard.sweepValues(until: deadline) }
                    if let round { await round.end(leaving: shards.pendingWork(of: round.projects)) }
                }
            }
            group.addTask {
                var freed = FreedMemory(budget: environment.configuration.memoryBytesMax)
                try await every(.seconds(1), rounds.upkeep) { round in
                    await keepDiskReserve()
                    let shards = shards
                    let checks = await shards.inspect { $0.check() }
                    await countUsage(of: shards, at: checks.map(\.stamp))
                    await flushRequestPages(of: shards, sizes: checks.map(\.flushableBytes))
                    let due = shards.indices.filter { checks[$0].needsCheckpoint }.map { shards[$0] }
                    let isStored = await takeCheckpoints(of: due)
                    if let round {
                        for shard in await due.matching({ $0.needsCheckpoint() }) {
                            round.note(PendingWork(shard: shard.id, "a checkpoint is due"))
                        }
                    }
                    if isStored || feed?.hold.isHolding == true || environment.shipping.isHolding {
                        await truncateLog()
                    }
                    var used = checks.reduce(0) { $0 + $1.memoryBytes }
                    if isStored || used > environment.configuration.memoryBytesMax { used = await keepMemoryBudget() }
                    await freed.giveBack(beyond: used, on: environment.threads)
                }
            }
            if let interval = environment.configuration.scrubInterval {
                group.addTask { try await SeasonScrubber(environment: environment).run(every: interval) }
            }
            if let ownership = environment.ownership { keep(ownership, &group) }
            try await group.waitForAll()
        }
    }

    /// Lets shards take turns at their due work, which so uses at most one core. Returns true if it stops before they are
    /// done, so that other shards and other work needn't wait.
    private func doDueWork(in shards: [ShardActor]) async throws -> Bool {
        let clock = environment.clock
        let deadline = clock.uptime() + .milliseconds(500)
        var (unfinished, turnCount) = (shards, 0)
        var earlier: ShardActor?
        repeat {
            await attempt("close seasons", in: exchange(&unfinished, with: [])) { shard in
                guard !Task.isCancelled, let work = try await shard.doDueWork() else { return }
                unfinished.append(shard)
                // The log sets the pace. Unless it is slow, it has synced a record of eight turns ago.
                if turnCount % 8 == 0 {
                    await earlier?.awaitLog()
                    earlier = shard
                }
                turnCount += 1
                // The feed can't defer closings, so all projects' events would wait behind them.
                guard let feed, feed.sharedLag > .seconds(2), work > .zero else { return }
                try? await clock.sleep(for: min(work * 4, .milliseconds(100)))
            }
        } while !unfinished.isEmpty && clock.uptime() < deadline
        try Task.checkCancellation()
        return !unfinished.isEmpty
    }

    /// Work for shards of a shared log.
    private func keep(_ ownership: SharedOwnership, _ group: inout ThrowingTaskGroup<Void, any Error>) {
        let truncation = LogTruncation(ownership, environment: environment, feed: feed)
        let verification = CheckpointVerification(
            environment: environment, exchange: ownership.exchange)
        if let interval = environment.configuration.scrubInterval, !ownership.exchange.isMirror {
            let disposal = CheckpointDisposal(environment: environment, exchange: ownership.exchange)
            group.addTask { try await disposal.run(every: interval) }
        }
        group.addTask {
            try await every(.seconds(1), rounds.truncation) { await truncation.step(isHurried: $0 != nil) }
        }
        group.addTask { try await every(.milliseconds(500)) { await verification.verifyWanted() } }
        group.addTask {
            try await every(.milliseconds(100)) { await DivisionPost(environment: environment).divideNext() }
        }
    }

    private func every(_ interval: Duration, _ body: () async -> Void) async throws {
        while true {
            try await environment.clock.sleep(atMost: interval)
            await body()
        }
    }

    private func every(_ interval: Duration, _ rounds: JobRounds, _ body: (JobRound?) async -> Void) async throws {
        while true {
            try await rounds.pause(for: interval, on: environment.clock)
            let round = rounds.begin()
            await body(round)
            round?.end()
        }
    }

    private func attempt(_ work: String, in shards: [ShardActor], _ body: (ShardActor) async throws -> Void) async {
        for shard in shards {
            do { try await body(shard) } catch {
                environment.logger.warning("shard \(shard.id) will \(work) later: \(error)")
            }
        }
    }

    /// True if it took a checkpoint.
    @discardableResult
    func takeDueCheckpoints() async -> Bool { await takeCheckpoints(of: shards.matching { $0.needsCheckpoint() }) }

    private func takeCheckpoints(of shards: [ShardActor]) async -> Bool {
        var any = false
        for shard in shards {
            // The rest would fail: nothing is stored for a cancelled task.
            if Task.isCancelled { break }
            if await shard.needsCheckpoint(), await shard.takeCheckpoint() { any = true }
        }
        return any
    }

    /// Cuts the log below the older of the two kept checkpoints of every shard.
    func truncateLog() async {
        // A shared log, which other nodes may need, is cut by `LogTruncation`.
        guard environment.ownership == nil else { return }
        var positions = await shards.inspect { $0.logPositions }
        let newest = positions.compactMap(\.checkpoint).max() ?? .start
        // Idle shards get a checkpoint only when they hold back much of the log.
        let slack = UInt64(4 * environment.configuration.checkpointBytes)
        if newest.value > slack {
            let bound = LogPosition(newest.value - slack)
            let old = zip(shards, positions).filter { ($1.needed ?? bound) < bound }
            for (shard, _) in old { await shard.renew(below: bound) }
            if !old.isEmpty { positions = await shards.inspect { $0.logPositions } }
        }
        let needed = positions.compactMap(\.needed).min()
        guard var needed, needed > .start else { return }
        let first = await environment.log.firstPosition()
        needed = environment.shipping.cut(below: needed, first: first)
        if let feed { needed = await feed.releaseLog(below: needed) }
        do throws(AppendError) {
            try await environment.log.truncate(below: needed)
        } catch {
            environment.logger.error("can't truncate the log; will retry: \(error)")
        }
    }
}

extension ShardActor {
    fileprivate struct Check {
        let stamp: UsageStamp
        let needsCheckpoint: Bool
        let memoryBytes: Int
        let flushableBytes: Int
    }

    fileprivate func check() -> Check {
        Check(
            stamp: usageStamp, needsCheckpoint: needsCheckpoint(), memoryBytes: settleDown(),
            flushableBytes: flushableRequestBytes)
    }

    /// The shard handles a failed append itself.
    fileprivate func awaitLog() async {
        if mayDoOwnWork { _ = try? await durable(commits.newest) }
    }

    fileprivate func hasDueWork() -> Bool {
        resumeWrites()
        if role != .owner { leaderSearches = [:] }
        return mayDoOwnWork && (shard.mayHaveDueWork(at: environment.clock.now()) || hasOtherDueWork)
    }

    /// Whether `deleteExpiredSets`, `sweepValues` or `searchLeaders` may do anything.
    var hasOtherDueWork: Bool {
        guard mayDoOwnWork else { return false }
        if !leaderSearches.isEmpty { return true }
        let now = environment.clock.now()
        if !shard.dimensionValues.due(at: now).isEmpty { return true }
        return hasExpiredRequests || shard.keyspace.nextExpiry.map { $0 <= now } ?? false
    }

    fileprivate var logPositions: (checkpoint: LogPosition?, needed: LogPosition?) {
        (checkpoint.lastPosition, neededLogPosition())
    }
}
