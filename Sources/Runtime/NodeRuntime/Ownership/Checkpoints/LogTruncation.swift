internal import AsyncIO
internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardModel
internal import StoragePorts

/// Cuts the shared log of the shards that this node owns when that is safe (`TruncationBound`).
///
/// A round asks all nodes for their checkpoints, with the wish that they be verified. Some seconds later it asks again,
/// then asks the log for its consumers, and cuts. As long as the log has room, each shard has a round in every
/// twenty-fourth of the time for which the log is kept. When a group is nearly full, all its shards have one every few
/// seconds, and the wish is for newer checkpoints.
actor LogTruncation {
    private let environment: ShardEnvironment
    private let ownership: SharedOwnership
    /// Needs records until its database has their events.
    private let feed: FeedKeeper?
    private var exchange: CheckpointExchange { ownership.exchange }
    private var progress: [Progress] = []
    private var nextLook: Duration = .zero
    /// One for each log group.
    private var warnings: [ConsumerWarnings]

    private struct Progress {
        var cut = LogPosition.start
        /// When the next round is due as long as the log has room.
        var nextRound: Duration = .zero
        /// When the next round is due if the log is nearly full.
        var nextHurriedRound: Duration = .zero
        /// When checkpoints were asked for; nil after they were used.
        var askedAt: Duration?
        var obstacle: TruncationBound.Obstacle?
        /// Whether checkpoints would allow a cut and consumers don't: then no newer checkpoints are asked for.
        var isHeldByConsumers = false
    }

    private static let lookInterval: Duration = .seconds(1)
    private static let hurriedInterval: Duration = .seconds(2)
    private static let patientInterval: Duration = .seconds(10)
    private static let shardsAtOnce = 64

    init(
        _ ownership: SharedOwnership, environment: ShardEnvironment, feed: FeedKeeper? = nil
    ) {
        self.feed = feed
        self.ownership = ownership
        self.environment = environment
        warnings = ownership.logs.map { _ in ConsumerWarnings() }
    }

    private var now: Duration { environment.clock.uptime() }

    /// The time between two rounds of a shard.
    private var roundInterval: Duration {
        min(max(exchange.keeping.keep / 24, Self.patientInterval), .seconds(3600))
    }

    /// - Parameter isHurried: whether to ask how full the log is, even if that was just done
    func step(isHurried: Bool = false) async {
        if now >= nextLook || isHurried {
            nextLook = now + Self.lookInterval
            await look()
        }
        let shards = environment.table.all
        progress += shards.dropFirst(progress.count).map { _ in Progress() }
        var due: [HoldingsQuestion.Wish: [ShardActor]] = [:]
        let candidates = await shards.filter(isInTurn).matching { [exchange] in
            $0.mayCut(whenNearlyFull: exchange.pressure(on: $0.id) >= .nearlyFull)
        }
        for shard in candidates {
            guard let wish = await wish(for: shard), due.values.reduce(0, { $0 + $1.count }) < Self.shardsAtOnce
            else { continue }
            due[wish, default: []].append(shard)
        }
        for (wish, shards) in due.sorted(by: { $0.key.rawValue < $1.key.rawValue }) { await cut(shards, wish) }
    }

    /// A shard whose round is an hour away has it at once when its group becomes nearly full.
    private func isInTurn(_ shard: ShardActor) -> Bool {
        let progress = progress[Int(shard.id.number)]
        let isNearlyFull = exchange.pressure(on: shard.id) >= .nearlyFull
        return (isNearlyFull ? progress.nextHurriedRound : progress.nextRound) <= now
    }

    /// Asks how full each group is.
    private func look() async {
        for (group, log) in ownership.logs.enumerated() {
            guard let fill = try? await log.fill() else { continue }
            exchange.note(fill, ofGroup: group, at: now)
        }
    }

    /// The wish to send with the question; nil if the shard needs no round.
    private func wish(for shard: ShardActor) async -> HoldingsQuestion.Wish? {
        let isNearlyFull = exchange.pressure(on: shard.id) >= .nearlyFull
        guard await shard.mayCut(whenNearlyFull: isNearlyFull) else { return nil }
        let progress = progress[Int(shard.id.number)]
        if progress.isHeldByConsumers { return .look }
        if !isNearlyFull, exchange.aged(shard.id, at: now) <= progress.cut, progress.askedAt == nil,
            exchange.keeping.keep > .zero
        {
            // Another node may know that the log is older. It is asked, and nothing is verified, when the shard's round
            // is due.
            return .look
        }
        if let askedAt = progress.askedAt, now - askedAt < exchange.keeping.wishMax { return .verified }
        return isNearlyFull ? .newer : .verified
    }

    private func cut(_ shards: [ShardActor], _ wish: HoldingsQuestion.Wish) async {
        let answers = await exchange.holdings(
            HoldingsQuestion(shards: shards.map { Int($0.id.number) }, wish: wish))
        var bounds: [(shard: ShardActor, bound: TruncationBound)] = []
        for (place, shard) in shards.enumerated() {
            guard let own = try? await shard.holdings(wish) else { continue }
            let bound = TruncationBound(
                own: own, others: answers.compactMapValues { $0?[place] },
                silent: Set(answers.filter { $0.value == nil }.keys), isAlone: exchange.isAlone,
                isNearlyFull: exchange.pressure(on: shard.id) >= .nearlyFull)
            bounds.append((shard, bound))
        }
        let listed = await consumers(of: Set(bounds.filter(isDue).map { ownership.group(of: $0.shard.id) }))
        let needs = listed.isEmpty ? [] : await feed?.needs() ?? []
        for (shard, var bound) in bounds {
            if let consumers = listed[ownership.group(of: shard.id)] {
                bound.consumers = try? consumers.get().filter { $0.reads(shard.id) }
                // Scores need the rest of the room more than a reader that is far behind.
                if exchange.pressure(on: shard.id) < .crowded {
                    bound.consumers?.append(contentsOf: needs.filter { $0.reads(shard.id) })
                }
            }
            await cut(shard, bound, wish)
        }
        warn(listed)
    }

    /// Whether the nodes allow more to be cut than was.
    private func isDue(_ shard: ShardActor, _ bound: TruncationBound) -> Bool {
        guard case .success(let position) = bound.nodesPosition else { return false }
        return position > progress[Int(shard.id.number)].cut
    }

    /// The consumers of each log, read right before the cut, and only where something can be cut.
    private func consumers(of groups: Set<Int>) async -> [Int: Result<[LogConsumer], ReadError>] {
        let logs = ownership.logs
        let results = await groups.concurrentResults { group throws(ReadError) in try await logs[group].consumers() }
        return Dictionary(uniqueKeysWithValues: zip(groups, results))
    }

    private func warn(_ listed: [Int: Result<[LogConsumer], ReadError>]) {
        for (group, consumers) in listed.sorted(by: { $0.key < $1.key }) {
            let problem: String? = if case .failure(let error) = consumers { "\(error)" } else { nil }
            if let line = warnings[group].line(log: "log group \(group)", problem: problem, at: now) {
                environment.logger.warning("\(line)", metadata: ["group": "\(group)"])
            }
        }
    }

    private func cut(_ shard: ShardActor, _ bound: TruncationBound, _ wish: HoldingsQuestion.Wish) async {
        let index = Int(shard.id.number)
        let isDue = isDue(shard, bound)
        if bound.isNearlyFull, isDue { warnings[ownership.group(of: shard.id)].note(bound.holders) }
        if progress[index].askedAt == nil, wish != .look { progress[index].askedAt = now }
        let hasCut = await cut(shard, bound)
        progress[index].isHeldByConsumers = isDue && !hasCut && !bound.holders.isEmpty
        let isHeld = progress[index].isHeldByConsumers
        // As long as the log has room, waiting for a consumer isn't worth fewer checkpoints.
        if isHeld, !bound.isNearlyFull { await shard.releasePair() }
        let oldest = ([bound.own] + bound.others.values).map(\.aged).max() ?? .start
        let isTooYoung = wish != .look && !bound.isNearlyFull && oldest <= progress[index].cut
        let hasExpired = progress[index].askedAt.map { now - $0 >= exchange.keeping.wishMax } ?? false
        // A wish yields one checkpoint, and the next cut needs two beyond the last one.
        let lacksSecond = bound.isNearlyFull && bound.own.safePosition.map { $0 <= progress[index].cut } == true
        if hasCut || isHeld || isTooYoung || hasExpired || lacksSecond { progress[index].askedAt = nil }
        // A node has seen that the log is old enough: checkpoints are verified in the next round.
        if wish == .look, !isHeld, !bound.isNearlyFull, oldest > progress[index].cut { progress[index].askedAt = now }
        let isWaiting = progress[index].askedAt != nil
        progress[index].nextHurriedRound = now + Self.hurriedInterval
        progress[index].nextRound = now + (isWaiting ? Self.patientInterval : roundInterval)
    }

    /// True if anything was cut.
    private func cut(_ shard: ShardActor, _ bound: TruncationBound) async -> Bool {
        let index = Int(shard.id.number)
        switch bound.position {
        case .failure(let obstacle):
            if bound.isNearlyFull, obstacle != .consumers, progress[index].obstacle != obstacle {
                environment.logger.warning(
                    "the log of shard \(shard.id) is nearly full and can't be truncated: \(obstacle)",
                    metadata: ["shard": "\(shard.id)"])
            }
            progress[index].obstacle = obstacle
            return false
        case .success(let position):
            guard position > progress[index].cut else { return false }
            progress[index].obstacle = nil
            if let feed, await !feed.prepareCut(of: shard.id, below: position) { return false }
            do throws(AppendError) {
                try await ownership.log(of: shard.id).truncate(shard.id, below: position)
                progress[index].cut = position
                await shard.releasePair()
                return true
            } catch {
                environment.logger.warning("can't truncate the log of shard \(shard.id) yet: \(error)")
                return false
            }
        }
    }
}

extension ShardActor {
    /// Whether this node cuts the shard's log. The owner does, or any follower if the log has no room for a claim and
    /// the owner is gone. Several may do so: what is safe doesn't depend on the node.
    func mayCut(whenNearlyFull isNearlyFull: Bool) -> Bool {
        // A log that an operator must look at isn't cut.
        if state.failure != nil { return false }
        switch role {
        case .owner: return true
        case .vacant: return false
        case .follower:
            guard isNearlyFull, let exchange = environment.ownership?.exchange else { return false }
            return ownerNumber.map { exchange.standing(of: NodeID($0)) == .gone } ?? true
        }
    }
}
