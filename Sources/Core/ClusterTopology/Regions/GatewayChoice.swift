import Leaderboards

/// A latency out of measurements that vary: a moving average in which newer ones count more.
package struct LatencyEstimate: Hashable, Sendable {
    /// Nil before the first measurement, and while there are no answers.
    package private(set) var latency: Duration?
    package private(set) var failureCount = 0

    package init() {}

    package mutating func measured(_ time: Duration, smoothing: Double) {
        failureCount = 0
        latency = latency.map { $0 + (time - $0) * smoothing } ?? time
    }

    /// Notes an unanswered question. After `countMax` in a row the latency is unknown.
    package mutating func failed(countMax: Int) {
        failureCount = min(failureCount + 1, countMax)
        if failureCount >= countMax { latency = nil }
    }
}

/// Chooses one of several gateways: the nearest, unless the gain isn't worth a change.
///
/// Gateways that are about equally far must not take turns, since each change costs connections.
package struct GatewayChoice: Hashable, Sendable {
    package let measuring: Measuring
    package private(set) var estimates: [LatencyEstimate]
    /// The nearest known gateway.
    package private(set) var chosen: Int?

    package init(count: Int, _ measuring: Measuring) {
        self.measuring = measuring
        estimates = Array(repeating: LatencyEstimate(), count: count)
    }

    /// The same choice among other gateways.
    ///
    /// - Parameter places: for each new gateway its old place; nil if it is new
    package func among(_ places: [Int?], _ measuring: Measuring) -> GatewayChoice {
        var choice = GatewayChoice(count: places.count, measuring)
        choice.estimates = places.map { $0.map { estimates[$0] } ?? LatencyEstimate() }
        choice.chosen = chosen.flatMap { places.firstIndex(of: $0) }
        choice.choose()
        return choice
    }

    package mutating func measured(_ time: Duration, of gateway: Int) {
        estimates[gateway].measured(time, smoothing: measuring.smoothing)
        choose()
    }

    package mutating func failed(_ gateway: Int) {
        estimates[gateway].failed(countMax: measuring.failureCountMax)
        choose()
    }

    private mutating func choose() {
        let nearest = estimates.indices.filter { estimates[$0].latency != nil }.min {
            estimates[$0].latency! < estimates[$1].latency!
        }
        if let latency, let nearest, !measuring.isWorthChanging(from: latency, to: estimates[nearest].latency!) {
            return
        }
        chosen = nearest
    }

    /// All gateways, in the order in which to ask them; those of unknown latency last.
    package var order: [Int] {
        estimates.indices.sorted { left, right in
            if (left == chosen) != (right == chosen) { return left == chosen }
            switch (estimates[left].latency, estimates[right].latency) {
            case (let first?, let second?) where first != second: return first < second
            case (.some, .some), (nil, nil): return left < right
            case (let first, _): return first != nil
            }
        }
    }

    /// The latency of the gateway that is asked first; nil if none has answered lately.
    package var latency: Duration? { chosen.flatMap { estimates[$0].latency } }
}
