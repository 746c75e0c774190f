internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardModel
internal import StoragePorts

/// Ensures that each shard has an owner and followers, together with the keepers of the other nodes.
///
/// It watches the logs, lets followers apply new records, and takes a step for each shard several times a second.
/// `ShardWatch` decides what is worth trying, and the log whether it succeeds.
actor ShardKeeper {
    let cluster: NodeCluster
    var shards: [ShardActor]
    let environment: ShardEnvironment
    /// Gets the records of this node's shards.
    let feed: FeedInbox?
    let me: NodeID
    var shardSet: ShardSet
    /// The state of each shard, by number.
    var kept: [KeptShard]
    /// By log group.
    var completeness: [LogCompleteness]
    let selections: [ShardSelection]
    var surveys: [SurveyState]
    /// When each log answered last.
    var heardAt: [Duration]
    /// Until when other nodes may be cut off by the same election in a log as this one was.
    var excusesUntil = Duration.zero
    /// Until when other nodes may look dead only because this one was isolated.
    var isolatedUntil = Duration.zero
    private(set) var table: PlacementTable
    /// The input of `table`.
    private var tableBasis: TableBasis?
    /// Until when a node that has just started waits for gossip to find a shared node.
    private var introductionEnd: Duration?
    private static let introductionTime = Duration.seconds(5)
    /// A cache: finding followers sorts all nodes, which is too slow for every shard ten times a second.
    private var following: [ShardID: (owner: NodeID, isFollower: Bool)] = [:]
    /// Shards that this node followed when they were last attended to.
    private var followed: Set<ShardID> = []
    /// Since when the owners of those shards have been suspect or gone.
    private var suspectedAt: [NodeID: Duration] = [:]
    /// Shards that it follows because they are hot, in addition to the usual followers.
    private var hot: Set<ShardID> = []
    private static let hotCountMax = 8
    /// Shards for which a step is under way.
    var busy: Set<ShardID> = []
    /// Shards whose conditions are out of date, because a step has ended since `attend` began.
    private var stepped: Set<ShardID> = []
    /// By log group: restarts the watch of the log, at its end.
    let rewatch: [AsyncStream<Void>.Continuation]
    let rewatched: [AsyncStream<Void>]
    /// The progress of the nodes that should own this node's shards.
    var heirs = HeirWatch()
    /// Shards that are being handed over. Each counts until it is claimed, so that few wait for a slow heir.
    var handingOver: Set<ShardID> = []
    /// Shards that were just handed to this node.
    let received: AsyncStream<ShardID>
    let noteReceived: AsyncStream<ShardID>.Continuation
    private(set) var isDraining = false
    private let stopped: AsyncStream<Void>
    private let endRun: AsyncStream<Void>.Continuation

    private struct TableBasis: Equatable {
        var profiles: [NodeProfile]
        var owners: [ShardID: NodeID]
        var orders: PlacementOrders
        var zones: [NodeID: Zone]
        var shards: ShardSet
    }

    init(_ cluster: NodeCluster, shards: [ShardActor], environment: ShardEnvironment, feed: FeedInbox? = nil) {
        self.feed = feed
        self.cluster = cluster
        self.shards = shards
        self.environment = environment
        me = NodeID(environment.configuration.node)
        shardSet = ShardSet(count: shards.count)
        let now = environment.clock.uptime()
        // A process that has just started has nothing to forget.
        let losses = cluster.orders?.current().losses ?? [:]
        kept = shards.map { shard in
            var kept = KeptShard(ShardWatch(terms: cluster.terms, at: now, spread: 0.5))
            kept.losses = losses[shard.id] ?? AcceptedLosses()
            return kept
        }
        completeness = cluster.logs.map { _ in LogCompleteness() }
        selections = cluster.logs.map { _ in ShardSelection() }
        surveys = cluster.logs.map { _ in SurveyState() }
        heardAt = cluster.logs.map { _ in now }
        table = PlacementTable(shardSet, on: [])
        let signals = cluster.logs.map { _ in
            AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        }
        rewatch = signals.map(\.continuation)
        rewatched = signals.map(\.stream)
        (stopped, endRun) = AsyncStream.makeStream()
        (received, noteReceived) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(ShardLayout.shardCountMax))
    }

    var spread: Double { Double(environment.clock.randomNumber() >> 11) / Double(1 << 53) }
    var now: Duration { environment.clock.uptime() }

    /// Runs until `stop`.
    func run() async {
        await withDiscardingTaskGroup { group in
            for place in cluster.logs.indices {
                updateSelection(of: place)
                group.addTask { await self.cluster.logs[place].listenForOwners { await self.hear(announced: $0) } }
                group.addTask { await self.watch(group: place) }
                group.addTask { await self.askForEnd(of: place) }
                group.addTask { await self.keepMarks(of: place) }
            }
            group.addTask { await self.takeSteps() }
            group.addTask { await self.claimReceived() }
            for await _ in stopped {}
            group.cancelAll()
        }
    }

    // MARK: Steps

    private func takeSteps() async {
        await withDiscardingTaskGroup { group in
            let start = now
            var outdated: NodeID?
            while !Task.isCancelled {
                let round = environment.rounds.placement.begin()
                let view = currentView()
                guard checkVersions(since: start, reported: &outdated) else { return }
                let orders = cluster.orders?.current() ?? ShardOrders()
                grow(view, orders)
                updateTable(view, orders.placement)
                note(orders.losses)
                note(releases: orders.releases)
                note(orders.quarantines)
                startSurveys(view, &group)
                findMissedRecords(view, &group)
                var notes: [ShardNote] = []
                var wishes: [ShardID: HeirWatch.Wish] = [:]
                let states = await attend(view)
                let ownsShards = environment.standing.ownsShards
                round?.end(leaving: pendingPlacement(states, view, orders.placement))
                for case (let shard, let state?) in zip(shards, states) {
                    await react(to: state, of: shard, view)
                    if busy.contains(shard.id) || stepped.contains(shard.id) { continue }
                    if state.role != .follower || kept[shard.id].watch.last?.node != me { handingOver.remove(shard.id) }
                    note(isHot: state.isHot && !orders.placement.drained.contains(me), shard.id)
                    if kept[shard.id].hindrance == nil, let note = state.note { notes.append(note) }
                    if orders.placement.preparing[shard.id] == me, state.role == .follower || state.role == .owner {
                        cluster.orders?.completeMove(of: shard.id)
                    }
                    let wanted = nextStep(of: shard.id, in: state, view)
                    if state.role == .vacant, wanted != .follow || kept[shard.id].hindrance != nil {
                        select(shard.id, false)
                    }
                    switch kept[shard.id].next(as: state.role, isStopping: isDraining, at: now, wanted) {
                    case _ where !ownsShards && state.role == .owner:
                        busy.insert(shard.id)
                        group.addTask { await self.perform(.release, shard) }
                    case .wait: break
                    case .proceed(.handOver(let heir)):
                        wishes[shard.id] = HeirWatch.Wish(heir: heir, number: state.note?.point.number ?? 0)
                    // The watch has yet to show this node's own release.
                    case .proceed(.claim)
                    where handingOver.contains(shard.id) && kept[shard.id].watch.last?.isRelease == false: break
                    case .proceed(let step) where busy.count >= busyCountMax(for: step, of: shard.id, view): break
                    case let step:
                        busy.insert(shard.id)
                        group.addTask { await self.perform(step, shard) }
                    }
                }
                handOver(wishes, &group)
                watchOwners(view)
                for pace in environment.ownership?.lanes.paces ?? [] { pace.expire(at: now) }
                if !notes.isEmpty { cluster.membership.publish(notes) }
                cluster.membership.tell(reachesLog: ownsShards && reachesAllLogs)
                try? await environment.clock.sleep(atMost: view.expectsFailover ? Self.interval / 4 : Self.interval)
            }
        }
    }

    /// How many steps under way make this one wait. The sooner clients need a step, the higher its limit.
    private func busyCountMax(for step: ShardWatch.Step, of id: ShardID, _ view: ClusterView) -> Int {
        if step.isClaim { return .max }
        let awaitsSurvey = !cluster.isMirror && surveys[group(of: id)].restart == nil
        let isServed = owner(of: id).map { $0 != me && view.standing(of: $0) == .alive } ?? awaitsSurvey
        return step == .follow && isServed ? Self.stepsAtOnce / 4 : Self.stepsAtOnce
    }

    private func watchOwners(_ view: ClusterView) {
        let owners = Set(followed.compactMap(owner(of:)))
        cluster.membership.watch(owners)
        let suspects = owners.filter { view.standing(of: $0) != .alive }
        if suspects.contains(where: { suspectedAt[$0] == nil }) { noteFailedOwners(of: shards.map(\.id)) }
        suspectedAt = Dictionary(uniqueKeysWithValues: suspects.map { ($0, suspectedAt[$0] ?? now) })
    }

    private func note(isHot: Bool, _ id: ShardID) {
        if !isHot { hot.remove(id) } else if hot.count < Self.hotCountMax { hot.insert(id) }
    }

    private struct Briefing {
        let number: UInt64
        let completeAt: Duration?
        let rumour: ShardNote?
        /// Nil if the node reads the shard, whose records then name the owner.
        let owner: NodeID?
    }

    /// Tells each shard what is known about it. Returns their conditions, or nil for those that are busy.
    private func attend(_ view: ClusterView) async -> [ShardActor.Condition?] {
        stepped = []
        let briefings = shards.map { shard -> Briefing? in
            let id = shard.id
            if busy.contains(id) { return nil }
            takeHint(for: id, view)
            let (rumour, read) = (rumour(of: id, in: view), completeness[group(of: id)])
            let isIncomplete = kept[id].isTooNew || kept[id].hasMissed(rumour, before: read.next)
            return Briefing(
                number: kept[id].watch.last?.number ?? 0, completeAt: isIncomplete ? nil : read.time, rumour: rumour,
                owner: kept[id].isSelected ? nil : owner(of: id))
        }
        return await shards.inspect { shard -> ShardActor.Condition? in
            guard let known = briefings[Int(shard.id.number)] else {
                // A hand-over waits for the record on its way, however long the log is silent. Clients don't.
                shard.endPatience()
                return nil
            }
            shard.hear(owner: known.owner)
            return shard.attend(upTo: known.number, completeAt: known.completeAt, rumour: known.rumour)
        }
    }

    private func react(to state: ShardActor.Condition, of shard: ShardActor, _ view: ClusterView) async {
        let id = shard.id
        kept[id].watch.hear(view.leases)
        if state.role == .follower { followed.insert(id) } else { followed.remove(id) }
        if let damage = state.damage, !kept[id].remembersLoss { await quarantine(shard, damage) }
    }

    private static let interval: Duration = .milliseconds(100)
    private static let stepsAtOnce = 32

    func nextStep(of id: ShardID, in state: ShardActor.Condition, _ view: ClusterView) -> ShardWatch.Step {
        if cluster.isMirror {
            return state.role == .vacant ? .follow : state.isBehind ? .catchUp : .wait
        }
        let step = kept[id].watch.step(
            as: state.role,
            among: ShardWatch.Surroundings(
                me: me, incarnation: environment.configuration.incarnation, target: table.owner(of: id),
                // The node that the log names follows in any case: it was handed the shard or had it, and no other node
                // takes it.
                follows: owner(of: id) == me || hot.contains(id) || isFollower(of: id, view),
                isBehind: state.isBehind,
                knownNumber: rumour(of: id, in: view)?.point.number ?? 0,
                lease: kept[id].watch.last.flatMap { view.leases[$0.node] }, awaitsLog: awaitsLog(group(of: id)),
                suspectedAt: owner(of: id).flatMap { suspectedAt[$0] } ?? now, standing: view.standing(of:)),
            at: now)
        return step.isClaim && !environment.standing.ownsShards ? .wait : step
    }

    /// Whether this node should follow a shard. That depends on the owner as long as it is alive, so that nobody stops
    /// following before a hand-over.
    private func isFollower(of id: ShardID, _ view: ClusterView) -> Bool {
        guard let owner = owner(of: id).flatMap({ view.standing(of: $0) == .alive ? $0 : nil }) ?? table.owner(of: id)
        else { return false }
        if let known = following[id], known.owner == owner { return known.isFollower }
        let isFollower = table.followers(of: id, owner: owner, count: cluster.followerCount).contains(me)
        following[id] = (owner, isFollower)
        return isFollower
    }

    func owner(of id: ShardID) -> NodeID? { kept[id].owner }

    /// The number of each shard's last record.
    var lastNumbers: [ShardID: UInt64] {
        var numbers: [ShardID: UInt64] = [:]
        for shard in shards {
            numbers[shard.id] = kept[shard.id].newerHint?.point.number ?? kept[shard.id].watch.last?.number
        }
        return numbers
    }

    /// The node that has each shard.
    var owners: [ShardID: NodeID] {
        var owners = [ShardID: NodeID](minimumCapacity: shards.count)
        for shard in shards { owners[shard.id] = owner(of: shard.id) }
        return owners
    }

    func updateTable(_ view: ClusterView, _ orders: PlacementOrders) {
        if cluster.isMirror {
            if table.shards.count != shards.count { table = PlacementTable(shardSet, on: []) }
            return
        }
        let owners = owners
        var profiles = awaitsSharedNodes(view) ? [] : view.profiles
        if isDraining {
            for index in profiles.indices where profiles[index].id == me { profiles[index].weight = 0 }
        }
        let basis = TableBasis(
            profiles: profiles, owners: owners, orders: orders, zones: zonesOfAbsent, shards: shardSet)
        guard basis != tableBasis else { return }
        if profiles != tableBasis?.profiles || orders != tableBasis?.orders || shardSet != tableBasis?.shards {
            following = [:]
        }
        tableBasis = basis
        table = PlacementTable(shardSet, on: profiles, current: owners, orders: orders, zones: basis.zones)
    }

    /// Every node starts alone. A gateway or a dedicated node would stand in for the shared nodes, and load their shards.
    private func awaitsSharedNodes(_ view: ClusterView) -> Bool {
        let knowsOne = view.profiles.contains { $0.weight > 0 && $0.pools.contains(.common) }
        let end = knowsOne ? .zero : introductionEnd ?? now + Self.introductionTime
        introductionEnd = end
        return now < end
    }

    var zonesOfAbsent: [NodeID: Zone] {
        let absent = cluster.membership.members().filter { $0.state != .alive }
        return Dictionary(absent.map { ($0.id, Zone($0.zone)) }) { first, _ in first }
    }

    /// Carries out a step of a shard that is marked as busy.
    func perform(_ step: KeptShard.Step, _ shard: ShardActor) async {
        defer {
            busy.remove(shard.id)
            stepped.insert(shard.id)
            if step == .proceed(.catchUp) { noteIfReceived(shard.id) }
        }
        switch step {
        case .wait: break
        case .forget: await forget(shard)
        case .lookAgain: await lookAgain(at: shard)
        case .vacate: await vacate(shard)
        case .release: _ = await shard.handOver(to: nil)
        case .proceed(let step): await proceed(step, shard)
        }
    }

    func proceed(_ step: ShardWatch.Step, _ shard: ShardActor) async {
        switch step {
        case .wait: break
        case .follow:
            do throws(RecoveryError) {
                // In this order, each record is found by the look or delivered by the watch.
                select(shard.id, true)
                do throws(ReadError) { _ = try await look(at: shard) } catch { throw RecoveryError(error) }
                try await shard.follow()
                kept[shard.id].followsFrom = nil
                kept[shard.id].isReportedUnreachable = false
            } catch { await postpone(shard, after: error) }
        case .catchUp:
            guard let last = kept[shard.id].watch.last else { return }
            do throws(RecoveryError) { try await shard.catchUp(through: last) } catch { await note(error, at: shard) }
        case .claim(let position): await claim(shard, after: position)
        case .handOver(let heir): _ = await shard.handOver(to: heir)
        case .vacate: await shard.vacate()
        case .quarantine(let reason): await doubt(shard, reason)
        }
    }

    private func postpone(_ shard: ShardActor, after error: RecoveryError) async {
        switch error {
        // After a random delay, so that not all shards try again together.
        case .busy, .early: kept[shard.id].followsFrom = now + Self.followSoon * (0.5 + spread)
        case .unreachable:
            // Logged once, and tried until it succeeds.
            if !kept[shard.id].isReportedUnreachable {
                environment.logger.error("\(error)", metadata: ["shard": "\(shard.id)"])
                kept[shard.id].isReportedUnreachable = true
            }
            kept[shard.id].followsFrom = now + Self.followAgain
        default:
            await note(error, at: shard)
            kept[shard.id].followsFrom = now + Self.followSoon
        }
    }

    private static let followAgain: Duration = .seconds(5)
    private static let followSoon: Duration = .seconds(1)

    private func claim(_ shard: ShardActor, after position: LogPosition?) async {
        do throws(ReadError) {
            // The watch may lag, and a log that this node can't read may have an owner that can.
            let tail = try await cluster.logs[group(of: shard.id)].tail(of: shard.id)
            guard tail?.position == position else {
                if let tail { await saw(LastWord(tail), of: shard) }
                return
            }
        } catch {
            kept[shard.id].watch.lostSight(at: now, spread: spread)
            return
        }
        do throws(AppendError) {
            if try await shard.claim(after: position), let word = await shard.lastWord() { await saw(word, of: shard) }
        } catch {
            if case .quarantined(let reason) = error { return await quarantine(shard, reason) }
            environment.logger.warning("shard \(shard.id) could not be claimed: \(error)")
            kept[shard.id].watch.lostSight(at: now, spread: spread)
        }
    }

    // MARK: The end

    /// Ends all steps.
    ///
    /// - Parameter handsOver: whether to hand all shards to other nodes first, as far as possible
    func stop(handsOver: Bool) async {
        isDraining = true
        let limitLogs = cluster.limitLogs
        limitLogs(false)
        await withTaskCancellationHandler {
            if handsOver { await handOverAll() }
        } onCancel: {
            limitLogs(true)
        }
        endRun.finish()
    }
}
