/// Recent readings of some counters, from which a health check takes their increase as an alert's rule does.
package struct CounterHistory: Sendable {
    private static let readingCountMax = 60

    private let span: Duration
    private var readings: [(at: Duration, values: [Double])] = []
    private var latest: (at: Duration, values: [Double]) = (.zero, [])

    package init(span: Duration) { self.span = span }

    package mutating func add(_ values: [Double], at now: Duration) {
        latest = (now, values)
        readings.removeAll { now - $0.at > span }
        if readings.last.map({ now - $0.at >= span / Self.readingCountMax }) ?? true { readings.append(latest) }
    }

    /// The increase from the window's oldest reading to the latest one, and the time between them.
    package func increase(within window: Duration) -> (values: [Double], time: Duration) {
        let first = readings.first { latest.at - $0.at <= window } ?? latest
        return (zip(latest.values, first.values).map { $0 - $1 }, latest.at - first.at)
    }
}

/// Counts events that miss an objective, such as failed requests.
package struct MissRate: Sendable {
    private static let (longWindow, shortWindow) = (Duration.seconds(60), Duration.seconds(12))
    private static let missCountMin = 10.0

    private var history = CounterHistory(span: longWindow)

    package init() {}

    /// Returns the last minute's percentage of misses if it is above the threshold, and the misses continue.
    ///
    /// - Parameter counts: totals since the process started
    package mutating func percentage(
        after counts: (all: Double, missed: Double), above threshold: Double, at now: Duration
    ) -> Int? {
        history.add([counts.all, counts.missed], at: now)
        let long = history.increase(within: Self.longWindow).values
        let short = history.increase(within: Self.shortWindow).values
        guard long[1] >= Self.missCountMin, [long, short].allSatisfy({ $0[1] * 100 > $0[0] * threshold }) else {
            return nil
        }
        return Int((long[1] * 100 / max(long[0], long[1])).rounded(.up))
    }
}
