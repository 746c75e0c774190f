/// Something that is measured of a node, with its name and unit as OpenTelemetry writes them.
package struct Metric: Hashable, Sendable {
    package enum Kind: Sendable {
        /// Only rises while the process runs.
        case counter
        /// Rises and falls, and those of several nodes can be added.
        case level
        case gauge
        /// Of durations, in `Metric.bounds`.
        case histogram
    }

    package enum Unit: String, Sendable {
        case none = ""
        case seconds = "s"
        case bytes = "By"
    }

    package let name: String
    package let kind: Kind
    package let unit: Unit
    package let meaning: String

    init(_ name: String, _ kind: Kind, _ unit: Unit, _ meaning: String) {
        self.name = name
        self.kind = kind
        self.unit = unit
        self.meaning = meaning
    }

    /// Whether it has a series for each project. Those are kept apart, since there can be many.
    package var isOfProjects: Bool { name.hasPrefix("laurel.project.") }

    /// The upper ends of buckets in seconds: those that OpenTelemetry advises for HTTP, and three below them.
    package static let bounds = [
        0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10,
    ]
}

/// The values of a metric at one time.
package struct MetricFamily: Sendable {
    package var metric: Metric
    package var points: [Point]

    package struct Point: Sendable {
        package var attributes: [Attribute]
        /// Of a histogram: the sum.
        package var value: Double
        /// Of a histogram: a count for each of `Metric.bounds`, and one for what is beyond.
        package var buckets: [UInt64] = []

        package init(_ value: Double, _ attributes: [Attribute] = []) {
            self.value = value
            self.attributes = attributes
        }
    }

    package init(_ metric: Metric, _ points: [Point]) {
        self.metric = metric
        self.points = points
    }

    /// One value, if it is known.
    package init(_ metric: Metric, _ value: Double?) { self.init(metric, value.map { [Point($0)] } ?? []) }

    /// A point for each value of one attribute, as far as they are known.
    package init(_ metric: Metric, by name: String, _ values: [(String, Double?)]) {
        self.init(metric, values.compactMap { text, value in value.map { Point($0, [Attribute(name, text)]) } })
    }
}

package struct Attribute: Hashable, Sendable {
    package let name: String
    package let text: String
    /// Set if it is a number.
    package let number: Int?

    package init(_ name: String, _ text: String) { (self.name, self.text, number) = (name, text, nil) }
    package init(_ name: String, _ number: Int) { (self.name, text, self.number) = (name, String(number), number) }
}
