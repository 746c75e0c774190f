/// A key of scenario files, with its type, unit, default and range.
package struct ScenarioKey: Sendable {
    package let name: String
    package let type: String
    package let defaultText: String
    package let range: String
    package let meaning: String
    let read: @Sendable (inout FieldReader, inout Scenario) -> Void

    package static let all: [ScenarioKey] = [
        text("name", \.name, "Report title."),
        text("about", \.about, "One-line description."),
        integer("seed", \.seed, 0...1_000_000_000, "", "Determines requests and arrival times."),
        integer("tenants", \.tenants, 1...1000, "", "Tenant count."),
        number("tenant_skew", \.tenantSkew, 0...3, "", "Zipf exponent; 0 is uniform."),
        integer("boards", \.boards, 1...10_000, "", "Boards per tenant."),
        number("board_skew", \.boardSkew, 0...3, "", "Zipf exponent."),
        integer("members", \.members, 1...100_000_000, "", "Members per board."),
        number("member_skew", \.memberSkew, 0...3, "", "Zipf exponent; 1 resembles real players."),
        integer("preload", \.preload, 0...100_000_000, "", "Members loaded per board beforehand."),
        ScenarioKey(
            name: "mix", type: "map: operation to weight", defaultText: "update: 1", range: "weights 1 to 1000",
            meaning: "Operation proportions."
        ) { reader, scenario in
            if let mix = reader.mix("mix") { scenario.mix = mix }
        },
        integer("top_rows", \.topRows, 1...1000, "", "Rows per `top`."),
        integer("radius", \.radius, 0...100, "", "Rows on each side for `around`."),
        integer("batch_size", \.batchSize, 1...1000, "", "Scores per `batch` or `bulk`."),
        ScenarioKey(
            name: "arrivals", type: "word", defaultText: "closed", range: "closed, poisson, constant",
            meaning: "Closed or open loop."
        ) { reader, scenario in
            let words = Scenario.Arrivals.allCases.map(\.rawValue)
            if let word = reader.word("arrivals", of: words) { scenario.arrivals = .init(rawValue: word)! }
        },
        number("rate", \.rate, 0...5_000_000, "requests/s", "Required for open loops."),
        number("ramp", \.rampSeconds, 0...3600, "seconds", "Linear ramp-up of an open loop."),
        ScenarioKey(
            name: "spikes", type: "list of `at`, `for`, `times`, `mix`", defaultText: "none", range: "up to 20",
            meaning: "Rate changes in an open loop."
        ) { reader, scenario in
            scenario.spikes = reader.spikes("spikes")
        },
        integer("connections", \.connections, 1...10_000, "", "Opened beforehand."),
        integer("pipeline", \.pipeline, 1...1000, "", "In-flight requests per connection."),
        integer("waiting", \.waitingMax, 1...OpenLoopQueue.waitingMax, "", "Due requests beyond this are dropped."),
        number("duration", \.durationSeconds, 0.1...86_400, "seconds", "Time limit."),
        integer("requests", \.requestsMax, 1...10_000_000_000, "", "Request limit."),
        number("drain", \.drainSeconds, 0...600, "seconds", "Final wait for responses."),
    ]

    private static func text(
        _ name: String, _ path: any WritableKeyPath<Scenario, String> & Sendable, _ meaning: String
    )
        -> ScenarioKey
    {
        ScenarioKey(name: name, type: "text", defaultText: "empty", range: "", meaning: meaning) { reader, scenario in
            if let text = reader.text(name) { scenario[keyPath: path] = text }
        }
    }

    private static func integer(
        _ name: String, _ path: any WritableKeyPath<Scenario, Int> & Sendable, _ range: ClosedRange<Int>,
        _ unit: String,
        _ meaning: String
    ) -> ScenarioKey {
        ScenarioKey(
            name: name, type: unit.isEmpty ? "integer" : "integer, \(unit)",
            defaultText: "\(Scenario()[keyPath: path])", range: "\(range.lowerBound) to \(range.upperBound)",
            meaning: meaning
        ) { reader, scenario in
            if let value = reader.integer(name, range) { scenario[keyPath: path] = value }
        }
    }

    private static func number(
        _ name: String, _ path: any WritableKeyPath<Scenario, Double> & Sendable, _ range: ClosedRange<Double>,
        _ unit: String, _ meaning: String
    ) -> ScenarioKey {
        ScenarioKey(
            name: name, type: unit.isEmpty ? "number" : "number, \(unit)",
            defaultText: plain(Scenario()[keyPath: path]),
            range: "\(plain(range.lowerBound)) to \(plain(range.upperBound))", meaning: meaning
        ) { reader, scenario in
            if let value = reader.number(name, range) { scenario[keyPath: path] = value }
        }
    }
}

/// Formats a number, without a fraction of zero.
func plain(_ value: Double) -> String { value == value.rounded() && abs(value) < 1e15 ? "\(Int(value))" : "\(value)" }
