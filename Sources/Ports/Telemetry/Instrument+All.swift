/// The instruments of the process.
extension Instrument {
    package static let httpDuration = Instrument(.httpDuration)
    package static let httpActive = Instrument(.httpActive)
    package static let webhookDuration = Instrument(.webhookDuration)
    package static let databaseDuration = Instrument(.databaseDuration)
    package static let appendDuration = Instrument(.appendDuration)
    package static let syncDuration = Instrument(.syncDuration)
    package static let redisBatches = Instrument(.requests)
    package static let redisFailures = Instrument(.failures)
    private static let dropped = Dictionary(uniqueKeysWithValues: Signal.allCases.map { ($0, Instrument(.dropped)) })

    package static func drop(_ count: Int, of signal: Signal) { dropped[signal]?.add(Double(count)) }

    /// The counters for alerts are there from the start: Prometheus sees no increase in a series that begins with it.
    package static var families: [MetricFamily] {
        let (http, hooks) = (httpDuration.family, webhookDuration.family)
        // Not health checks, whose 503 is an answer.
        let api = http.points.filter { $0.attributes.contains { $0.name == "http.route" && $0.text.hasPrefix("/v1/") } }
        let (requests, attempts) = (counts(api), counts(hooks.points))
        return [
            http, httpActive.family, hooks, databaseDuration.family, appendDuration.family, syncDuration.family,
            SlowLog.shared.longestSteps,
            MetricFamily(.requests, by: "protocol", [("http", requests.all), ("redis", redisBatches.total)]),
            MetricFamily(.failures, by: "protocol", [("http", requests.failed), ("redis", redisFailures.total)]),
            MetricFamily(
                .webhookAttempts, by: "result",
                [("delivered", attempts.all - attempts.failed), ("failed", attempts.failed)]),
            MetricFamily(.dropped, by: "signal", Signal.allCases.map { ($0.rawValue, dropped[$0]?.total) }),
        ]
    }

    private var total: Double { family.points.first?.value ?? 0 }

    static func counts(_ points: [MetricFamily.Point]) -> (all: Double, failed: Double) {
        let failed = points.filter { $0.attributes.contains { $0.name == "error.type" } }
        return (Double(points.flatMap(\.buckets).reduce(0, +)), Double(failed.flatMap(\.buckets).reduce(0, +)))
    }
}
