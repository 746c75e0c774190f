/// The measurements of a run, with everything that the reports show.
package struct RunResult: Codable, Hashable, Sendable {
    package var scenario: String
    package var about: String
    package var target: String
    package var wire: Target.Wire
    package var arrivals: Scenario.Arrivals
    package var connections: Int
    package var pipeline: Int
    package var seed: Int
    /// Seconds from the first request to the last reply.
    package var seconds: Double
    package var all: OperationResult
    package var operations: [OperationResult]
    /// The time from sending a batch to its last reply; nil if batches have a single request.
    package var batch: LatencySummary?
    package var intervals: [IntervalResult]
    /// Percentiles of all latencies, for the plot.
    package var curve: [CurvePoint]
    /// For an open loop: the number of due requests.
    package var scheduled: Int?
    /// Requests that were never sent, because `Scenario.waitingMax` others were waiting.
    package var dropped: Int
    /// Requests without a reply. Their latency is the time until the run stopped waiting.
    package var unanswered: Int
    package var reconnections: Int
    /// For HTTP: the number of responses by the first digit of their status.
    package var statusCounts: [String: Int]
    /// The first errors, in the server's words.
    package var errors: [String]
    /// Why the run ended early; nil if it didn't.
    package var endedEarly: String?
    /// The latency of the requests that failed; nil if none did.
    package var failures: LatencySummary?
    /// What the server measured meanwhile, if it was asked.
    package var server: [ServerMetrics.Growth]?

    package struct OperationResult: Codable, Hashable, Sendable {
        package var name: String
        package var count: Int
        package var failed: Int
        package var perSecond: Double
        /// Microseconds.
        package var latency: LatencySummary

        package init(name: String, count: Int, failed: Int, perSecond: Double, latency: LatencySummary) {
            self.name = name
            self.count = count
            self.failed = failed
            self.perSecond = perSecond
            self.latency = latency
        }
    }

    package struct IntervalResult: Codable, Hashable, Sendable {
        /// The start of the interval, in seconds from the start of the run.
        package var at: Double
        package var seconds: Double
        package var count: Int
        package var failed: Int
        package var p50: Double
        package var p99: Double
        package var max: Double
        /// The number of requests that waited for a connection at its end.
        package var waiting: Int
        /// For an open loop: the target rate in the middle of the interval.
        package var wantedPerSecond: Double?

        package var perSecond: Double { seconds > 0 ? Double(count) / seconds : 0 }
    }

    package struct CurvePoint: Codable, Hashable, Sendable {
        package var percentile: Double
        package var microseconds: Double
    }

    package static let curvePercentiles: [Double] = [
        0, 10, 20, 30, 40, 50, 60, 70, 75, 80, 85, 90, 92.5, 95, 97, 98, 99, 99.5, 99.7, 99.9, 99.95, 99.97, 99.99,
        99.995, 99.999,
    ]
}
