internal import ControlPlane
internal import Leaderboards
internal import Admission

/// The scores of a leaderboard in an interval.
struct ScoredInterval: Sendable {
    var sample: ScoreSample
    var better: ScoreTally.Better
}

/// The score history of the leaderboards with recent scores.
struct WatchedLeaderboards: Sendable {
    private struct Watched: Sendable {
        var state = AnomalyState()
        var better: ScoreTally.Better
        /// The interval of the last score.
        var lastSeen: Int
    }

    private var watched: [ScoredLeaderboard: Watched] = [:]
    private var interval = 0

    var count: Int { watched.count }

    func better(of leaderboard: ScoredLeaderboard) -> ScoreTally.Better? { watched[leaderboard]?.better }

    var kept: [KeptAnomalyState] {
        watched.map { leaderboard, entry in
            KeptAnomalyState(
                .leaderboard(leaderboard, entry.better, quietIntervals: interval - entry.lastSeen), entry.state)
        }
    }

    mutating func enter(
        _ state: AnomalyState, of leaderboard: ScoredLeaderboard, _ better: ScoreTally.Better, quietIntervals: Int,
        atMost countMax: Int
    ) {
        guard watched.count < countMax || watched[leaderboard] != nil else { return }
        watched[leaderboard] = Watched(state: state, better: better, lastSeen: interval - quietIntervals)
    }

    /// Leaderboards without scores are updated when the next ones arrive.
    mutating func endInterval(
        with scored: [ScoredLeaderboard: ScoredInterval], _ detector: AnomalyDetector,
        _ configuration: AnomalyWatch.Configuration
    ) -> [(ScoredLeaderboard, Anomaly)] {
        interval += 1
        let oldest = interval - configuration.quietIntervalsMax
        watched = watched.filter { $0.value.lastSeen >= oldest }
        var places = FairShare<ProjectID>.Table<ScoredLeaderboard, ScoredLeaderboard>(capacity: .max)
        if watched.count + scored.count > configuration.leaderboardCountMax {
            for (key, _) in watched.sorted(by: { $0.value.lastSeen < $1.value.lastSeen }) {
                places.set(key, for: key, owner: key.project)
            }
        }
        var found: [(ScoredLeaderboard, Anomaly)] = []
        for (leaderboard, scores) in scored.sorted(by: { ($0.key.project, $0.key.id) < ($1.key.project, $1.key.id) }) {
            if watched[leaderboard] == nil {
                if watched.count >= configuration.leaderboardCountMax {
                    guard let evicted = places.evict(for: leaderboard.project) else { continue }
                    watched[evicted] = nil
                }
                places.set(leaderboard, for: leaderboard, owner: leaderboard.project)
            }
            var entry = watched[leaderboard] ?? Watched(better: scores.better, lastSeen: interval - 1)
            detector.skip(&entry.state, intervals: interval - entry.lastSeen - 1)
            let tally = scores.sample.tally(for: entry.state, better: entry.better, detector.settings)
            found += detector.update(&entry.state, with: IntervalCounts(scores: tally)).map { (leaderboard, $0) }
            entry.lastSeen = interval
            watched[leaderboard] = entry
        }
        return found
    }
}
