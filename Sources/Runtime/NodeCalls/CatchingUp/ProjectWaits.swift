import Synchronization

/// Limits how many callers of each project wait at once.
final class ProjectWaits: Sendable {
    private let countMax: Int
    private let counts = Mutex<[String: Int]>([:])

    init(countMax: Int) { self.countMax = countMax }

    /// False at the limit. Otherwise call `end`.
    func begin(_ project: String) -> Bool {
        counts.withLock { counts in
            guard counts[project] ?? 0 < countMax else { return false }
            counts[project, default: 0] += 1
            return true
        }
    }

    func end(_ project: String) { counts.withLock { $0[project] = $0[project].flatMap { $0 > 1 ? $0 - 1 : nil } } }
}

/// A project has `CatchUp.waitCountMax` waiting requests on this node.
package struct TooManyWaits: Error {}
