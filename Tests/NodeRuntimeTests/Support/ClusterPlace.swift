import ClusterTopology
import InMemoryPorts
import Leaderboards
import Logging
import NIOPosix
import NodeCalls
import NodeRuntime
import ServiceLifecycle
import ShardModel
import StoragePorts
import Synchronization

/// Several nodes in one process, on one log, hearing of each other from the test. Time is the test's.
final class ClusterPlace: Sendable {
    struct Member: Sendable {
        let id: NodeID
        let node: Node
        let log: CutLog
        let membership: ToldMembership
        let store: InMemoryCheckpointStore
        let group: ServiceGroup
    }

    let records = InMemoryCommitLog()
    let clock = ManualClock()
    let shardCount: Int
    let rumours: Rumours
    /// How the nodes reach each other.
    let wires = TestWires()
    let orders = ToldOrders()
    private let disks = Mutex<[NodeID: InMemoryCheckpointDisk]>([:])
    private let starts = Mutex<UInt64>(0)
    private let runningCount = Mutex(0)

    private let terms: LeaseTerms
    private let keeping: LogKeeping
    private let checkpointAge: Duration
    private let waitersMax: Int?

    /// - Parameter waitersMax: how many requests may wait in a shard, if not as many as usual
    init(
        shardCount: Int = 4, lease: Duration = .seconds(2), keep: Duration = .seconds(86_400),
        fetchDistance: UInt64 = 4096, checkpointAge: Duration = .seconds(60), waitersMax: Int? = nil,
        wishMax: Duration = LogKeeping().wishMax
    ) {
        self.waitersMax = waitersMax
        self.shardCount = shardCount
        self.checkpointAge = checkpointAge
        var keeping = LogKeeping()
        keeping.keep = keep
        keeping.wishMax = wishMax
        keeping.fetchDistance = fetchDistance
        self.keeping = keeping
        terms = LeaseTerms(duration: lease)
        rumours = Rumours()
    }

    /// A node on what its former self has left on its disk, if there was one.
    ///
    /// - Parameters:
    ///   - own: what it believes of leases, if not what the others do
    ///   - wall: a clock of its own
    ///   - isMirror: whether the log is another region's to it
    ///   - other: its log, if not the one that all share
    ///   - second: a further log group, which is never cut
    ///   - kept: where its log goes, if not nowhere
    ///   - orders: those that it hears of, if not those that all hear of
    ///   - feed: what takes its events, if anything does
    func member(
        _ number: UInt64, terms own: LeaseTerms? = nil, clock wall: (any NodeClock)? = nil, isMirror: Bool = false,
        on other: InMemoryCommitLog? = nil, and second: InMemoryCommitLog? = nil, logger kept: Logger? = nil,
        orders: ToldOrders? = nil,
        feed: NodeFeed? = nil, hotReads: Int = 0, scrubInterval: Duration? = nil, limits: (any ProjectLimits)? = nil
    ) -> Member {
        let id = NodeID(number)
        var configuration = NodeConfiguration()
        configuration.shardCount = shardCount
        configuration.node = number
        configuration.hotReads = hotReads
        configuration.scrubInterval = scrubInterval
        configuration.checkpointAge = checkpointAge
        if let waitersMax { configuration.waitersMax = waitersMax }
        configuration.incarnation = starts.withLock { count in
            count += 1
            return count
        }
        let disk = disks.withLock { disks in
            if disks[id] == nil { disks[id] = InMemoryCheckpointDisk() }
            return disks[id]!
        }
        let log = CutLog(other ?? records)
        let membership = ToldMembership(id, rumours)
        var quiet = Logger(label: "node \(number)")
        quiet.logLevel = .critical
        let logger = kept ?? quiet
        let store = InMemoryCheckpointStore(disk: disk)
        var cluster = NodeCluster(
            logs: [log] + (second.map { [CutLog($0)] } ?? []), membership: membership, terms: own ?? terms,
            orders: orders ?? self.orders)
        cluster.keeping = keeping
        cluster.isMirror = isMirror
        let node = Node(
            configuration: configuration, cluster: cluster, store: store, clock: wall ?? clock,
            eventLoops: MultiThreadedEventLoopGroup.singleton, limits: limits, feed: feed, logger: logger)
        node.use(wires.links(of: number, node))
        rumours.set(id, .alive)
        return Member(
            id: id, node: node, log: log, membership: membership, store: store,
            group: ServiceGroup(
                configuration: .init(
                    services: [.init(service: node, successTerminationBehavior: .gracefullyShutdownGroup)],
                    logger: logger)))
    }

    /// Takes a node's disk away.
    func empty(_ number: UInt64) { disks.withLock { $0[NodeID(number)] = nil } }

    /// Runs nodes while `body` does. May be called in `body`, for nodes that come later.
    func run(_ members: Member..., body: () async throws -> Void) async throws { try await run(members, body: body) }

    func run(_ members: [Member], body: () async throws -> Void) async throws {
        runningCount.withLock { $0 += members.count }
        defer { runningCount.withLock { $0 -= members.count } }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for member in members { group.addTask { try await member.group.run() } }
            let result: Result<Void, any Error>
            do { result = .success(try await body()) } catch { result = .failure(error) }
            for member in members {
                member.log.mend()
                await member.group.triggerGracefulShutdown()
            }
            try await withThrowingTaskGroup(of: Void.self) { inner in
                let ended = Flag()
                inner.addTask { [clock] in
                    while !ended.isRaised {
                        clock.advance(by: .milliseconds(50))
                        await Task.yield()
                    }
                }
                defer { ended.raise() }
                try await group.waitForAll()
            }
            try result.get()
        }
    }

    /// Lets time pass until something holds. So many steps of a tenth of a second are enough for anything.
    func pass(file: String = #fileID, line: Int = #line, until holds: () async throws -> Bool) async throws {
        for _ in 0..<5000 {
            if try await holds() { return }
            if Task.isCancelled { break }
            await step()
        }
        throw NeverHeld(condition: "\(file):\(line)")
    }

    /// A tenth of a second, and what everybody does in it.
    private func step() async {
        // Each node has five tasks for housekeeping, one that keeps shards, and one that asks where the log ends.
        await clock.waitForSleepers(7 * runningCount.withLock { $0 })
        clock.advance(by: .milliseconds(100))
        for _ in 0..<100 { await Task.yield() }
    }

    struct NeverHeld: Error {
        var condition: String?
    }

    /// Lets time pass.
    func pass(_ duration: Duration) async {
        let end = clock.uptime() + duration
        while clock.uptime() < end { await step() }
    }
}

/// What everybody is told.
final class Rumours: Sendable {
    private struct State {
        /// Nodes say that they can't reach the log, if they can't.
        var areHonest = false
        var standings: [NodeID: Standing] = [:]
        var cutOff: Set<NodeID> = []
        var notes: [ShardID: ShardNote] = [:]
        var layout: ShardLayout?
    }

    private let state = Mutex(State())

    func set(_ node: NodeID, _ standing: Standing) {
        state.withLock { state in
            state.standings[node] = standing
            state.cutOff.remove(node)
        }
    }

    func note(_ layout: ShardLayout) { state.withLock { $0.layout = max($0.layout ?? layout, layout) } }

    func becomeHonest() { state.withLock { $0.areHonest = true } }

    func tell(_ node: NodeID, reachesLog: Bool) {
        state.withLock { state in
            guard state.areHonest, state.standings[node] == (reachesLog ? .suspect : .alive) else { return }
            state.standings[node] = reachesLog ? .alive : .suspect
            if reachesLog { state.cutOff.remove(node) } else { state.cutOff.insert(node) }
        }
    }

    func note(_ notes: [ShardNote]) {
        state.withLock { state in
            for note in notes
            where state.notes[note.shard].map({
                ($0.point.epoch, $0.point.number) < (note.point.epoch, note.point.number)
            }) ?? true {
                state.notes[note.shard] = note
            }
        }
    }

    /// What is told from now on, until something newer is.
    func insist(on note: ShardNote) { state.withLock { $0.notes[note.shard] = note } }

    /// A node that tells the others that it can't reach the log doesn't doubt itself.
    func view(of node: NodeID) -> ClusterView {
        state.withLock { state in
            var standings = state.standings
            if state.areHonest, standings[node] == .suspect { standings[node] = .alive }
            let alive = standings.filter { $0.value == .alive }.keys.sorted()
            var view = ClusterView(
                profiles: alive.map { NodeProfile(id: $0) }, standings: standings, notes: state.notes)
            view.cutOff = state.cutOff.subtracting([node]).sorted().map { NodeProfile(id: $0) }
            view.layoutNumber = state.layout?.number ?? 0
            return view
        }
    }
}

final class ToldMembership: ClusterMembership {
    private let me: NodeID
    private let rumours: Rumours
    /// Replaces this node's profile in its own view.
    let profile = Mutex<NodeProfile?>(nil)
    /// The versions that nodes announce. The others have this build's.
    let versions = Mutex<[NodeID: String]>([:])
    private let beliefs = Mutex<[NodeID]?>(nil)

    init(_ me: NodeID, _ rumours: Rumours) { (self.me, self.rumours) = (me, rumours) }

    func tell(reachesLog: Bool) { rumours.tell(me, reachesLog: reachesLog) }

    /// From now on it hears nothing else.
    func believe(alive: [UInt64]) { beliefs.withLock { $0 = alive.map { NodeID($0) } } }

    func view() -> ClusterView {
        var view = rumours.view(of: me)
        if let alive = beliefs.withLock({ $0 }) {
            view.profiles = alive.map { NodeProfile(id: $0) }
            view.standings = Dictionary(uniqueKeysWithValues: alive.map { ($0, .alive) })
            view.notes = [:]
            view.layoutNumber = 0
        }
        if let own = profile.withLock({ $0 }) { view.profiles = view.profiles.map { $0.id == me ? own : $0 } }
        return view
    }

    func members() -> [ClusterMember] {
        let (view, versions) = (view(), versions.withLock { $0 })
        return view.members.map { member in
            var member = member
            member.version = versions[member.id] ?? ""
            return member
        }
    }

    func publish(_ notes: [ShardNote]) { rumours.note(notes) }
    func publish(_ layout: ShardLayout) { rumours.note(layout) }
}

/// Who answers for a leaderboard, of those that run.
func owner(of key: LeaderboardKey, among members: [ClusterPlace.Member]) async -> ClusterPlace.Member? {
    for member in members where !member.log.isCut {
        do throws(ServiceError) {
            _ = try await member.node.describe(key)
            return member
        } catch {
            if case .refused = error { return member }
        }
    }
    return nil
}

/// The same, for where there is an `owner` already.
func holder(of key: LeaderboardKey, among members: [ClusterPlace.Member]) async -> ClusterPlace.Member? {
    await owner(of: key, among: members)
}
