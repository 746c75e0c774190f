package import Leaderboards

/// A history that can remove duplicate events in small, repeatable steps.
package protocol RepairableHistory: Sendable {
    associatedtype Repair: RepairProgress

    /// Returns nil if there is nothing new to check.
    func beginRepair(after previous: Repair?) async throws(FeedError) -> Repair?
    func advance(_ repair: inout Repair, in project: String, zone: TimeZoneRules) async throws(FeedError)
    /// Precondition: no project is left.
    func finish(_ repair: Repair) async throws(FeedError)
}

package protocol RepairProgress: Sendable {
    /// The projects that still have unchecked events.
    var projects: any Collection<String> { get }
    /// Leaderboards whose adopted replay may have counted a duplicate.
    var doubtful: Set<LeaderboardKey> { get }
    var removedCount: Int { get }
}
