package import ShardModel

/// A shard's access to the running total of a project's entries and stored bytes in all shards of the node.
package final class ProjectTally: Sendable {
    /// Replaces this shard's part of the total.
    let report: @Sendable (Holdings) -> Void
    let total: @Sendable () -> Holdings
    /// Whether moving keys may be counted twice. Slow, so it is asked only before a refusal.
    let isOutdated: @Sendable () -> Bool

    package init(
        report: @escaping @Sendable (Holdings) -> Void, total: @escaping @Sendable () -> Holdings,
        isOutdated: @escaping @Sendable () -> Bool
    ) {
        (self.report, self.total, self.isOutdated) = (report, total, isOutdated)
    }
}
