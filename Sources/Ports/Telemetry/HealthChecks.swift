import Synchronization

/// A node's checks of itself. `laurel doctor` and the alerts both read them, so the two can't disagree.
package final class HealthChecks: Sendable {
    /// Returns the current faults from what the node already knows. It must not wait for a dependency.
    package typealias Check = @Sendable () async -> [Fault]

    private let checks = Mutex<[Check]>([])

    package init() {}

    package func add(_ check: @escaping Check) {
        checks.withLock { $0.append(check) }
    }

    package func faults() async -> [Fault] {
        var found: [Fault] = []
        for check in checks.withLock({ $0 }) { found += await check() }
        return found
    }
}
