import Synchronization

/// A node's checks of itself. `laurel doctor` and the alerts both read them, so the two can't disagree.
package final class HealthChecks: Sendable {
    /// Returns the current faults from what the node already knows. It must not wait for a dependency.
    package typealias Check = @Sendable () async -> [Fault]

    private let checks = Mutex<[Check]>([])
    private let start = ContinuousClock.now

    package init() {}

    package var uptime: Duration { start.duration(to: .now) }

    package func add(_ check: @escaping Check) {
        checks.withLock { $0.append(check) }
    }

    package func faults() async -> [Fault] {
        var found = RaisedFaults.current
        for check in checks.withLock({ $0 }) { found += await check() }
        return found
    }

    /// The number of faults of each kind, including zeros.
    package func metric() async -> MetricFamily {
        let kinds = await faults().filter { !$0.isWarning }.map(\.kind)
        let counts = Fault.Kind.allCases.map { kind -> (String, Double?) in
            (kind.rawValue, Double(kinds.count { $0 == kind }))
        }
        return MetricFamily(.faults, by: "kind", counts)
    }
}
