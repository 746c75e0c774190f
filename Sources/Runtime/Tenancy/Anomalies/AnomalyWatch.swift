internal import Leaderboards
package import Admission
package import ControlPlane
package import Logging
internal import ServiceLifecycle
internal import Synchronization

/// Checks the traffic of keys, projects and leaderboards for anomalies, once in each interval, and remembers them.
///
/// It watches the traffic of this node only. The history is stored in the control database every few intervals and at a
/// stop, and read at the start: a crash loses a few intervals, and the time while the node is down doesn't count.
package final class AnomalyWatch: Service {
    package struct Configuration: Sendable {
        /// The length of an interval. The defaults of the settings assume a minute.
        package var interval = Duration.seconds(60)
        package var settings = AnomalySettings()
        /// The maximum of remembered anomalies; the tenant with the most loses its oldest.
        package var foundCountMax = 1000
        /// The maximum of watched keys and projects, with about 300 bytes for each. Others have to wait for a place.
        package var identityCountMax = 100_000
        /// The maximum of watched leaderboards.
        package var leaderboardCountMax = ScoreSamples.leaderboardCountMax
        /// A leaderboard is forgotten after this many intervals without scores: a week.
        package var quietIntervalsMax = 10_080
        /// The name under which this node stores its history, the same after each start. Nil stores nothing.
        package var source: String?
        /// The number of intervals between two writes of the history. Anomalies are stored at the end of their
        /// interval.
        package var keptIntervals = 10

        package init() {}
    }

    typealias Identity = KeptAnomalyState.Subject

    /// Returns which scores of a leaderboard are the better ones; nil if that isn't known.
    package typealias Direction = @Sendable (ScoredLeaderboard) async -> ScoreTally.Better?

    struct Memory: Sendable {
        var states: [Identity: AnomalyState] = [:]
        var leaderboards = WatchedLeaderboards()
        /// Oldest first.
        var found: [FoundAnomaly] = []
        /// The number of anomalies at the end of `found` that aren't stored yet.
        var unkeptCount = 0
        /// Whether the stored history was read.
        var isRecalled = false

        mutating func add(_ new: [FoundAnomaly], countMax: Int) {
            let (all, storedCount) = (found + new, found.count - unkeptCount)
            var kept = FairShare<TenantID>.Table<Int, Int>(capacity: countMax)
            for index in all.indices { kept.set(index, for: index, owner: all[index].tenant) }
            found = kept.values.sorted().map { all[$0] }
            unkeptCount = kept.values.count { $0 >= storedCount }
        }
    }

    let directory: AccessDirectory
    let configuration: Configuration
    private let detector: AnomalyDetector
    let logger: Logger
    private let scores: ScoreSamples
    private let direction: Direction
    let memory = Mutex(Memory())

    package init(
        directory: AccessDirectory, scores: ScoreSamples = ScoreSamples(),
        configuration: Configuration = Configuration(), logger: Logger,
        direction: @escaping Direction = { _ in nil }
    ) {
        self.directory = directory
        self.scores = scores
        self.direction = direction
        self.configuration = configuration
        self.logger = logger
        detector = AnomalyDetector(configuration.settings)
    }

    /// The anomalies of a project, of a tenant's projects, or of all, newest first.
    package func recent(project: ProjectID? = nil, tenant: TenantID? = nil, limit: Int) -> [FoundAnomaly] {
        let found = memory.withLock { $0.found }
        let wanted = found.filter {
            (project == nil || $0.project == project) && (tenant == nil || $0.tenant == tenant)
        }
        return wanted.suffix(max(0, limit)).reversed()
    }

    /// The number of watched keys and projects.
    package var identityCount: Int { memory.withLock { $0.states.count } }

    /// Checks at the end of each interval until the service shuts down.
    package func run() async {
        await cancelWhenGracefulShutdown {
            await self.recall()
            var count = 0
            while (try? await self.directory.clock.sleep(self.configuration.interval)) != nil, !Task.isCancelled {
                await self.recall()
                await self.endInterval()
                count += 1
                await self.keepFound()
                if count.isMultiple(of: self.configuration.keptIntervals) { await self.keepStates() }
            }
        }
        // A call to the database would fail in a cancelled task.
        await Task {
            await self.keepFound()
            await self.keepStates()
        }.value
    }

    /// The number of watched leaderboards.
    package var leaderboardCount: Int { memory.withLock { $0.leaderboards.count } }

    /// Checks the traffic and the scores of an interval.
    package func endInterval() async {
        var scored: [ScoredLeaderboard: ScoredInterval] = [:]
        for (leaderboard, sample) in scores.take() {
            var better = memory.withLock { $0.leaderboards.better(of: leaderboard) }
            if better == nil { better = await direction(leaderboard) }
            if let better { scored[leaderboard] = ScoredInterval(sample: sample, better: better) }
        }
        look(scored)
        for project in directory.projects { project.state.recent.expire(at: directory.clock.now()) }
    }

    /// Checks the counters of an interval and begins the next one.
    func look(_ scored: [ScoredLeaderboard: ScoredInterval] = [:]) {
        let now = directory.clock.now()
        let projects = directory.projects.filter { $0.standing != .closed }
        let keys = directory.keys.filter { $0.record.isValid(at: now) && $0.project.standing != .closed }
        let new = memory.withLock { memory -> [FoundAnomaly] in
            let known = memory.states
            // Rebuilt, which drops deleted keys and projects. Watched ones keep their places.
            memory.states = [:]
            var room = configuration.identityCountMax - known.count
            var held: [TenantID: Int] = [:]
            var new: [FoundAnomaly] = []
            func observe(_ identity: Identity, _ traffic: TrafficCounter, _ project: Project, _ key: KeyID?) {
                let counts = traffic.take()
                if known[identity] == nil {
                    // It isn't watched if it never sent anything, or there is no place for it.
                    guard counts.requests > 0,
                        FairShare<TenantID>.admits(held: held[project.tenant] ?? 0, free: room, factor: 4)
                    else { return }
                    room -= 1
                }
                var state = known[identity] ?? AnomalyState()
                for anomaly in detector.update(&state, with: counts) {
                    new.append(
                        FoundAnomaly(
                            time: now, tenant: project.tenant, project: project.id, key: key, anomaly: anomaly))
                }
                memory.states[identity] = state
                held[project.tenant, default: 0] += 1
            }
            for access in projects {
                observe(.project(access.project.id), access.state.traffic, access.project, nil)
            }
            for key in keys { observe(.key(key.record.id), key.use.traffic, key.project.project, key.record.id) }
            let open = Dictionary(projects.map { ($0.project.id, $0.project) }) { first, _ in first }
            for (leaderboard, anomaly) in memory.leaderboards.endInterval(
                with: scored.filter { open[$0.key.project] != nil }, detector, configuration)
            {
                new.append(
                    FoundAnomaly(
                        time: now, tenant: open[leaderboard.project]!.tenant, project: leaderboard.project,
                        leaderboard: leaderboard.id, anomaly: anomaly))
            }
            if !new.isEmpty { memory.add(new, countMax: configuration.foundCountMax) }
            return new
        }
        for anomaly in new { logger.notice("anomaly: \(anomaly)") }
    }
}
