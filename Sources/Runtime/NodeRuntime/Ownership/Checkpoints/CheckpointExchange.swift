internal import AsyncIO
internal import ClusterTopology
internal import Leaderboards
internal import NIOPosix
import NodeCalls
internal import ShardModel
internal import StoragePorts
internal import Synchronization

/// The calls by which nodes share checkpoints, and what they have of each shard, so that the log can be cut.
final class CheckpointExchange: Sendable {
    let shelf: CheckpointShelf
    let desk: CheckpointDesk
    let backups = BackupHold()
    let shipping = ShippingHold()
    let keeping: LogKeeping
    /// A thread for verifying, with the lowest priority.
    let verifier = NIOThreadPool(numberOfThreads: 1)
    let me: NodeID
    /// Whether the log is another cluster's, and with it the checkpoints that fit.
    let isMirror: Bool
    /// How many nodes should have a shard: its owner and the followers.
    let replicaCount: Int
    private let membership: any ClusterMembership
    /// One for each log group. Read for every write.
    private let pressures: [PressureGauge]
    private let state: Mutex<State>

    private struct State {
        /// Nil until this node can call other nodes.
        var links: (any PeerLinks)?
        /// Only for mirrors.
        var origin: CheckpointOrigin?
        var fetchCount = 0
        var ages: [LogAges]
    }

    static let fetchesAtOnce = 2
    private static let answerTime: Duration = .seconds(5)
    private static let chunkTime: Duration = .seconds(10)

    init(_ cluster: NodeCluster, store: any CheckpointStore, me: NodeID) {
        let orders = cluster.orders
        shelf = CheckpointShelf(store) { shard, record in
            orders?.current().losses[shard]?.voids(number: record.number, epoch: record.epoch) ?? false
        }
        desk = CheckpointDesk(store)
        keeping = cluster.keeping
        membership = cluster.membership
        isMirror = cluster.isMirror
        replicaCount = cluster.followerCount + 1
        self.me = me
        pressures = cluster.logs.map { _ in PressureGauge() }
        state = Mutex(State(ages: cluster.logs.map { _ in LogAges(keep: cluster.keeping.keep) }))
    }

    var links: (any PeerLinks)? { state.withLock { $0.links } }

    func use(_ links: any PeerLinks) { state.withLock { $0.links = links } }
    func use(_ origin: CheckpointOrigin) { state.withLock { $0.origin = origin } }

    // MARK: The log groups

    private func group(of shard: ShardID) -> Int { Int(shard.number) % pressures.count }

    func pressure(on shard: ShardID) -> LogPressure { pressures[group(of: shard)].value }

    func note(_ fill: LogFill, ofGroup group: Int, at now: Duration) {
        pressures[group].set(LogPressure(byteCount: fill.byteCount, of: fill.byteCountMax))
        state.withLock { $0.ages[group].note(end: fill.end, at: now) }
    }

    /// The position below which the log is older than the time for which it is kept, as far as this node has seen.
    func aged(_ shard: ShardID, at now: Duration) -> LogPosition {
        let group = group(of: shard)
        return state.withLock { $0.ages[group].aged(at: now) } ?? .start
    }

    /// The position from which this node needs the shard's log for anything else; nil if it doesn't. The log itself
    /// knows the needs of consumers.
    ///
    /// A backup needs everything. It does so until the log is nearly full: then it continues from newer checkpoints,
    /// rather than have writes refused.
    func floor(of shard: ShardID, at now: Duration) -> LogPosition? {
        guard pressure(on: shard) < .nearlyFull else { return nil }
        return backups.isHeld(at: now) ? .start : shipping.floor(of: shard)
    }

    // MARK: Asking

    /// The other nodes that are present.
    var peers: [NodeID] { membership.view().profiles.map(\.id).filter { $0 != me }.sorted() }

    /// Whether no other node was ever heard of.
    var isAlone: Bool {
        let view = membership.view()
        return view.standings.keys.allSatisfy { $0 == me } && view.profiles.allSatisfy { $0.id == me }
    }

    var members: [ClusterMember] { membership.members() }

    func standing(of node: NodeID) -> Standing { membership.view().standing(of: node) }

    /// The other nodes' holdings of some shards, in the order of the question; nil for nodes that didn't answer.
    func holdings(_ question: HoldingsQuestion) async -> [NodeID: [ShardHoldings]?] {
        let peers = peers
        let holdings = await peers.concurrentMap { peer -> [ShardHoldings]? in
            let answer: PeerList<ShardHoldings>? = try? await self.ask(
                peer, .checkpoints, question, within: Self.answerTime)
            return answer?.elements.count == question.shards.count ? answer?.elements : nil
        }
        return Dictionary(zip(peers, holdings)) { _, last in last }
    }

    func requireOrigin() throws(ServiceError) -> CheckpointOrigin {
        guard let origin = state.withLock({ $0.origin }) else {
            throw .unavailable("this node can't call the region that it mirrors", retryAfter: 5)
        }
        return origin
    }

    func chunk(_ question: ChunkQuestion, of node: NodeID) async throws(ServiceError) -> [UInt8] {
        if isMirror { return try await requireOrigin().chunk(question, of: node) }
        let answer: PeerBytes = try await ask(node, .checkpointChunk, question, within: Self.chunkTime)
        return answer.bytes
    }

    /// A node's report about itself and some shards; nil if it doesn't answer in time.
    func report(of node: NodeID, on shards: [ShardID], within time: Duration) async -> NodeReport? {
        try? await ask(node, .nodeReport, ShardQuestion(shards: shards.map { Int($0.number) }), within: time)
    }

    func ask<Request: PeerMessage, Value: PeerMessage>(
        _ node: NodeID, _ operation: PeerOperation, _ request: Request, within time: Duration
    ) async throws(ServiceError) -> Value {
        guard let links else {
            throw .unavailable("this node can't call others", retryAfter: 5)
        }
        let bytes = try await links.call(operation, request.encoded, to: node.number, within: time)
        return try decodeAnswer(bytes)
    }

    // MARK: Fetching

    /// False if the maximum number of fetches is under way.
    func beginFetch() -> Bool {
        state.withLock { state in
            guard state.fetchCount < Self.fetchesAtOnce else { return false }
            state.fetchCount += 1
            return true
        }
    }

    func endFetch() { state.withLock { $0.fetchCount -= 1 } }
}

private final class PressureGauge: Sendable {
    private let level = Atomic(LogPressure.none.rawValue)

    var value: LogPressure { LogPressure(rawValue: level.load(ordering: .relaxed)) ?? .none }
    func set(_ pressure: LogPressure) { level.store(pressure.rawValue, ordering: .relaxed) }
}

/// How long the shared log is kept, and when a checkpoint replaces reading it.
package struct LogKeeping: Sendable {
    /// Younger records aren't cut, unless the log is nearly full.
    package var keep: Duration = .seconds(86_400)
    /// A node fetches another node's checkpoint if that saves it as many records. Records are up to a mebibyte each, so
    /// the checkpoint costs less.
    package var fetchDistance: UInt64 = 4096
    /// How long to wait for checkpoints that were asked for, before asking again.
    package var wishMax: Duration = .seconds(60)

    package init() {}
}
