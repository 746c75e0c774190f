/// Compares an identity's requests, share of errors, countries and scores with its own history. It is never compared
/// with other identities, so a busy one isn't an anomaly, but a quiet one that wakes up is.
///
/// A surge differs from a busy morning: it has more than `surgeFactor` times the mean of about the last half hour, more
/// than twice the busiest half hour of the last days, more than `deviations` standard deviations above the mean (those
/// of its history and those of a Poisson process), and more than a few dozen requests. The means follow growth from day
/// to day.
///
/// During an incident, values are cut to the bound and learned with an eighth of their weight. So a short incident
/// hardly changes the history, while a lasting change becomes usual within hours, which ends the incident.
package struct AnomalyDetector: Sendable {
    package let settings: AnomalySettings

    /// Intervals with fewer requests or scores say nothing about shares.
    private static let shareCountMin: UInt64 = 20
    /// The maximum of quiet intervals that are applied one by one; more of them make no difference.
    private static let skippedIntervalsMax = 50_000
    /// Halves a peak within 2839 intervals: two days of minutes.
    private static let peakFading = 1 - 1.0 / 4096
    /// A value is calm below this fraction of its bound.
    private static let calmFraction = 0.6

    package init(_ settings: AnomalySettings = AnomalySettings()) { self.settings = settings }

    /// Call it once for each interval, in order. Usually returns nothing; at most one anomaly of each kind, and up to
    /// `AnomalyState.countryCountMax` new countries.
    package func update(_ state: inout AnomalyState, with counts: IntervalCounts) -> [Anomaly] {
        var found: [Anomaly] = []
        let isLearning = state.intervalCount < settings.learningIntervals
        state.intervalCount = state.intervalCount == .max ? .max : state.intervalCount + 1
        if let surge = observeRequests(&state, Double(counts.requests), isLearning) { found.append(surge) }
        if let rise = observeErrors(&state, counts, isLearning) { found.append(rise) }
        observeCountries(&state, counts, isLearning, &found)
        observeScores(&state, counts.scores, isLearning, &found)
        return found
    }

    /// Equals that many updates without requests, for identities that are skipped while they are quiet.
    package func skip(_ state: inout AnomalyState, intervals: Int) {
        precondition(intervals >= 0)
        for _ in 0..<min(intervals, Self.skippedIntervalsMax) { _ = update(&state, with: IntervalCounts()) }
        let rest = UInt64(max(0, intervals - Self.skippedIntervalsMax))
        state.intervalCount = UInt32(clamping: UInt64(state.intervalCount) + rest)
    }

    private func observeRequests(_ state: inout AnomalyState, _ observed: Double, _ isLearning: Bool) -> Anomaly? {
        let mean = state.requests.mean
        let deviation = max(state.requests.variance, mean, 1).squareRoot()
        let root = mean.squareRoot() + settings.deviations / 2
        let bound = [
            mean + settings.deviations * deviation, root * root, settings.surgeFactor * mean, 2 * state.peak,
            Double(settings.surgeRequestCountMin),
        ].max()!
        let isNew = state.surge.observe(
            isOver: !isLearning && observed > bound, isCalm: observed <= bound * Self.calmFraction)
        state.requests.learn(
            isLearning ? observed : min(observed, bound), memory: settings.memoryIntervals,
            isUnusual: state.surge.isOpen)
        let isSettled = state.intervalCount > settings.memoryIntervals
        state.peak = isSettled ? max(state.peak * Self.peakFading, state.requests.mean) : state.requests.mean
        guard isNew else { return nil }
        return .requestSurge(observed: observed, expected: mean, deviation: (observed - mean) / deviation)
    }

    private func observeErrors(_ state: inout AnomalyState, _ counts: IntervalCounts, _ isLearning: Bool) -> Anomaly? {
        guard counts.requests >= Self.shareCountMin else {
            // Too few to learn from, but an identity that stopped has ended the incident.
            _ = state.errorRise.observe(isOver: false, isCalm: true)
            return nil
        }
        // A key that was nearly idle until now has no share to compare with.
        let isKnown = !isLearning && state.errors.count >= settings.memoryIntervals
        let errors = min(counts.errors, counts.requests)
        let share = Double(errors) / Double(counts.requests)
        let usual = state.errors.mean
        let deviation = Self.deviation(ofShare: usual, count: counts.requests, variance: state.errors.variance)
        let isOver = isRise(to: share, from: usual, deviation: deviation, count: counts.requests)
        let isNew = state.errorRise.observe(
            isOver: isKnown && isOver, isCalm: share < usual + settings.shareRise / 2)
        state.errors.learn(
            isKnown ? min(share, usual + settings.shareRise) : share, memory: settings.memoryIntervals,
            isUnusual: state.errorRise.isOpen)
        guard isNew else { return nil }
        return .errorShare(
            observed: share, expected: usual, deviation: (share - usual) / deviation, errors: errors,
            of: counts.requests)
    }

    /// The standard deviation of a share, at least that of a binomial distribution with a share that is neither 0 nor
    /// 1.
    private static func deviation(ofShare share: Double, count: UInt64, variance: Double) -> Double {
        let share = (0.005...0.995).clamping(share)
        return max(variance, share * (1 - share) / Double(count)).squareRoot()
    }

    /// Whether a share rose by enough, and by more than chance. Small counts vary more than their standard deviation
    /// says, so their square roots are compared too: twice the root of a Poisson number has a standard deviation of
    /// about 1, whatever its mean.
    private func isRise(to share: Double, from usual: Double, deviation: Double, count: UInt64) -> Bool {
        let usual = (0.005...0.995).clamping(usual)
        let count = Double(count)
        let roots = 2 * ((share * count).squareRoot() - (usual * count).squareRoot()) / (1 - usual).squareRoot()
        return share >= usual + settings.shareRise && share > usual + settings.deviations * deviation
            && roots > settings.deviations
    }

    private func observeCountries(
        _ state: inout AnomalyState, _ counts: IntervalCounts, _ isLearning: Bool, _ found: inout [Anomaly]
    ) {
        let now = state.intervalCount
        state.countries.removeAll { now - $0.lastSeen > AnomalyState.countryIntervalsMax }
        // The very first countries aren't a change.
        let known = state.countries.map(\.code)
        for country in counts.countries.prefix(IntervalCounts.countryCountMax) {
            if let index = state.countries.firstIndex(where: { $0.code == country }) {
                state.countries[index].lastSeen = now
                continue
            }
            if state.countries.count == AnomalyState.countryCountMax {
                let oldest = state.countries.indices.min {
                    state.countries[$0].lastSeen < state.countries[$1].lastSeen
                }!
                state.countries.remove(at: oldest)
            } else if !isLearning, !known.isEmpty {
                found.append(.newCountry(country, known: known, requests: counts.requests))
            }
            state.countries.append(AnomalyState.KnownCountry(code: country, lastSeen: now))
        }
    }

    private func observeScores(
        _ state: inout AnomalyState, _ tally: ScoreTally?, _ isLearning: Bool, _ found: inout [Anomaly]
    ) {
        let history = state.scores
        guard let tally, tally.count > 0, history.isKnown else {
            _ = state.outlier.observe(isOver: false, isCalm: true)
            _ = state.topRise.observe(isOver: false, isCalm: true)
            if let tally { state.scores.learn(tally) }
            return
        }
        state.scores.learn(tally)
        let deviation = tally.deviation(from: history)
        let bound = history.deviationBound(settings)
        let isOver = !isLearning && deviation > bound
        if state.outlier.observe(isOver: isOver, isCalm: deviation <= bound * Self.calmFraction) {
            found.append(.scoreOutlier(observed: tally.best ?? 0, history, deviation: deviation))
        }
        // A reported deviation is learned slowly.
        let largest = history.largestDeviation
        state.scores.largestDeviation =
            isOver
            ? largest + (min(deviation, 2 * bound) - largest) / Double(8 * settings.memoryIntervals)
            : max(largest * Self.peakFading, deviation)
        observeTop(&state, tally, history, isLearning, &found)
    }

    private func observeTop(
        _ state: inout AnomalyState, _ tally: ScoreTally, _ history: ScoreHistory, _ isLearning: Bool,
        _ found: inout [Anomaly]
    ) {
        let count = UInt64(tally.count)
        let share = Double(tally.topCount ?? 0) / Double(count)
        let deviation = Self.deviation(ofShare: history.topShare, count: count, variance: 0)
        let isOver =
            !isLearning && count >= Self.shareCountMin
            && isRise(to: share, from: history.topShare, deviation: deviation, count: count)
        if state.topRise.observe(isOver: isOver, isCalm: share < history.topShare + settings.shareRise / 2) {
            found.append(
                .topScoreShare(
                    observed: share, expected: history.topShare, deviation: (share - history.topShare) / deviation,
                    count: count, history))
        }
    }
}
