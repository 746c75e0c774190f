/// A server's metrics at one time, from Prometheus's text format.
package struct ServerMetrics: Sendable {
    /// By name with labels.
    private var values: [String: Double] = [:]

    package init(_ text: String) {
        for line in text.split(separator: "\n") where !line.hasPrefix("#") {
            guard let space = line.lastIndex(of: " ") else { continue }
            values[String(line[..<space])] = Double(line[space...].dropFirst())
        }
    }

    init(of server: Target) throws(HarnessError) {
        let (status, text) = try Question(server, seconds: 60).http("GET", "/metrics")
        guard status == 200 else {
            throw HarnessError(
                "\(server.address)/metrics answers \(status): is it the address of the setting telemetry?")
        }
        self.init(text)
    }

    var residentBytes: Double? { values["process_memory_usage_bytes"] }

    /// What a counter or a histogram has grown by.
    package struct Growth: Codable, Hashable, Sendable {
        package var series: String
        package var count: Double
        /// Of a histogram.
        package var meanMicroseconds: Double?
    }

    /// Without what hasn't grown, and without scores, which the server counts only every few seconds.
    package func growth(since before: ServerMetrics) -> [Growth] {
        func grown(_ series: String) -> Double { (values[series] ?? 0) - (before.values[series] ?? 0) }
        return values.keys.sorted().filter { grown($0) > 0 && !$0.hasPrefix("laurel_submissions") }.compactMap {
            series in
            let name = series.prefix { $0 != "{" }
            if name.hasSuffix("_total") { return Growth(series: series, count: grown(series)) }
            guard name.hasSuffix("_seconds_count") else { return nil }
            let (stem, labels) = (name.dropLast("_count".count), series[name.endIndex...])
            return Growth(
                series: "\(stem)\(labels)", count: grown(series),
                meanMicroseconds: grown("\(stem)_sum\(labels)") * 1e6 / grown(series))
        }
    }
}
