internal import EventHistories
internal import Leaderboards
import NodeCalls
internal import ShardModel
internal import StoragePorts

/// Reads deferred scores from the log in short steps, between which the feed takes new records. Projects take turns.
///
/// A pass over the log also serves the other backlogs that it meets, so many projects cost no more than one.
struct BacklogDrain {
    private static let stepDurationMax = Duration.milliseconds(150)
    private static let retryPause = Duration.seconds(2)

    private let keeper: FeedKeeper
    /// The last pass that served each project.
    private var lastPasses: [String: Int] = [:]
    private var passCount = 0
    /// Shards whose backlogs can't be read. They don't hold up the others.
    private var failures: [ShardID: (reason: String, retryAt: Duration)] = [:]
    private var eventCount = 0
    private var deadline = Duration.zero

    init(_ keeper: FeedKeeper) { self.keeper = keeper }

    var problem: String? { failures.min { $0.key < $1.key }?.value.reason }

    private var now: Duration { keeper.environment.clock.uptime() }
    private var isSpent: Bool { 2 * eventCount >= keeper.feed.roundScoreCountMax || now >= deadline }

    /// Adds score events to the shards. Returns whether another step should follow at once.
    ///
    /// Precondition: what was read of the shards is stored.
    mutating func step(_ shards: inout [ShardID: FeedShard]) async throws(FeedError) -> Bool {
        try await releaseChildren(&shards)
        failures = failures.filter { shards[$0.key]?.backlogs.open.isEmpty == false }
        let backlogs = Dictionary(grouping: ready(in: shards).sorted { $0.since < $1.since }, by: \.project)
        lastPasses = lastPasses.filter { backlogs[$0.key] != nil }
        let queue = backlogs.map { project, own in (lastPasses[project] ?? 0, own[0].position, project) }
        (eventCount, deadline) = (0, now + Self.stepDurationMax)
        for (_, _, project) in queue.sorted(by: { $0 < $1 }) {
            // A node's own log has the records of all shards, so one pass serves them all.
            let own = backlogs[project]!.map(\.shard).filter { shards[$0]?.backlogs.open[project] != nil }
            let isShared = keeper.environment.ownership != nil
            for group in isShared ? own.map({ [$0] }) : [own] where !group.isEmpty {
                let candidates = ready(in: shards).filter { !isShared || $0.shard == group[0] }
                do throws(FeedError) {
                    try await pass(for: project, among: candidates, &shards)
                } catch {
                    let reason = "deferred scores can't be read: \(error.reason)"
                    for id in group { failures[id] = (reason, now + Self.retryPause) }
                }
                if isSpent || Task.isCancelled { return true }
            }
        }
        return false
    }

    private func ready(in shards: [ShardID: FeedShard]) -> [FeedBacklog] {
        let now = now
        return shards.values.filter { $0.place == $0.latest }.flatMap(\.backlogs.open.values)
            .filter { $0.parent == nil && failures[$0.shard]?.retryAt ?? now <= now }
    }

    /// A leaderboard's scores stay in order through a split: the child's backlog follows the parent's.
    private func releaseChildren(_ shards: inout [ShardID: FeedShard]) async throws(FeedError) {
        let waiting = shards.values.flatMap(\.backlogs.open.values).filter { $0.parent != nil }
        if waiting.isEmpty { return }
        let all = try await keeper.feed.reader.backlogs()
        for child in waiting where !all.contains(where: { $0.project == child.project && $0.precedes(child.parent) }) {
            shards[child.shard]?.backlogs.releaseFromParent(child.project)
        }
    }

    /// Reads until the leader's backlogs are empty or the step is over.
    private mutating func pass(for leader: String, among backlogs: [FeedBacklog], _ shards: inout [ShardID: FeedShard])
        async throws(FeedError)
    {
        let own = backlogs.filter { $0.project == leader }
        guard let start = own.map(\.position).min() else { return }
        var served: [ShardID: Set<String>] = [:]
        for backlog in backlogs where backlog.position >= start {
            served[backlog.shard, default: []].insert(backlog.project)
        }
        var (left, counts) = (Set(own.map(\.shard)), [String: Int]())
        for id in left { failures[id] = nil }
        passCount += 1
        lastPasses[leader] = passCount
        var scan = LogScan(of: own[0].shard, from: start, keeper.environment)
        while let batch = try await scan.next() {
            for entry in batch {
                let (id, next) = (entry.record.shard, LogPosition(entry.position.value + 1))
                if let projects = served[id] {
                    for (project, count) in try await shards[id]!.drain(entry, of: projects, for: keeper) {
                        eventCount += count
                        counts[project, default: 0] += count
                        // A much heavier project would slow the leader to its own pace.
                        guard counts[project]! > 4 * counts[leader, default: 0] + 1000 else { continue }
                        counts[project] = nil
                        for id in Array(served.keys) where served[id]?.remove(project) != nil {
                            shards[id]!.backlogs.skip(project, to: next)
                        }
                    }
                    if shards[id]!.backlogs.open[leader] == nil { left.remove(id) }
                }
                guard left.isEmpty || isSpent else { continue }
                for (id, projects) in served {
                    for project in projects { shards[id]!.backlogs.skip(project, to: next) }
                }
                for project in counts.keys { lastPasses[project] = passCount }
                return
            }
        }
        // The log has lost these records, or was replaced by a restore.
        for id in left { shards[id]!.backlogs.abandon(leader, until: keeper.environment.clock.now()) }
    }
}

extension FeedBacklog {
    /// Whether it has scores from before a split of its shard.
    func precedes(_ split: Parent?) -> Bool { split.map { shard == $0.shard && next <= $0.record } ?? false }
}
