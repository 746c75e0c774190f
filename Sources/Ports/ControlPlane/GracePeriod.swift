package import Leaderboards
private import Synchronization

/// The 30 days after an upgrade in which older projects keep working beyond a hard limit.
///
/// Earlier releases didn't count all bytes and entries, so an upgrade can put a project over its limit.
package final class GracePeriod: Sendable {
    private static let length = Duration.seconds(30 * 86_400)

    /// Nil until the control database has responded. All projects have grace until then.
    private let start: Mutex<Timestamp?>

    package init(since start: Timestamp?) { self.start = Mutex(start) }

    package func load(from store: any RetentionStore, at now: Timestamp) async throws(ControlError) {
        guard start.withLock({ $0 }) == nil else { return }
        let stored = try await store.graceStart(at: now)
        start.withLock { $0 = stored }
    }

    /// Nil if it is over, or began before the project or tenant was created.
    package func end(forCreationAt createdAt: Timestamp, at now: Timestamp) -> Timestamp? {
        let start = start.withLock { $0 } ?? now
        let end = start.advanced(by: Self.length)
        return createdAt < start && now < end ? end : nil
    }

    package func applied(to quota: Quota, of project: Project, at now: Timestamp) -> Quota {
        var quota = quota
        quota.graceEnd = end(forCreationAt: project.createdAt, at: now)
        return quota
    }
}
