/// A kind of usage that is measured for each project and can have a price.
package enum Meter: String, CaseIterable, Sendable, Codable {
    case requests, scores, entries
    case storedBytes = "stored_bytes"
    case webhooks

    /// Whether it says how much there is, and not how much has happened. A month is charged the mean of such a meter's
    /// days, and the sum of any other's.
    package var isLevel: Bool { self == .entries || self == .storedBytes }

    fileprivate var place: Int {
        switch self {
        case .requests: 0
        case .scores: 1
        case .entries: 2
        case .storedBytes: 3
        case .webhooks: 4
        }
    }
}

/// A number for each meter.
package struct Quantities: Hashable, Sendable {
    private var values = SIMD8<Int64>.zero

    package init() {}
    package init(_ value: (Meter) -> Int64) { for meter in Meter.allCases { self[meter] = value(meter) } }

    package subscript(meter: Meter) -> Int64 {
        get { values[meter.place] }
        set { values[meter.place] = newValue }
    }

    package static func += (sum: inout Quantities, other: Quantities) { sum.values &+= other.values }
}

/// A project's usage on a day in UTC. A day on which its meters weren't read has none.
package struct MeterDay: Hashable, Sendable {
    package var tenant: String
    /// Since 1970-01-01.
    package var day: Int
    package var project: String
    /// The tenant's plan at the last reading of the day. Levels are those of that reading, too.
    package var plan: String
    package var quantities: Quantities

    package init(tenant: String, day: Int, project: String, plan: String, _ quantities: Quantities) {
        self.tenant = tenant
        self.day = day
        self.project = project
        self.plan = plan
        self.quantities = quantities
    }
}

/// The requests that came with a key on a day.
package struct KeyDay: Hashable, Sendable {
    package var project: String
    package var day: Int
    package var key: String
    package var requests: Int64

    package init(project: String, day: Int, key: String, requests: Int64) {
        self.project = project
        self.day = day
        self.key = key
        self.requests = requests
    }
}
