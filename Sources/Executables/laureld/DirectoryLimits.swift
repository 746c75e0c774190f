import ControlPlane
import Leaderboards
import NodeRuntime
import ShardModel
import Tenancy

/// The limits of projects from their tenants' plans. A project without a known plan has none, but no key gives access to it either.
struct DirectoryLimits: ProjectLimits {
    let directory: AccessDirectory
    let grace: GracePeriod

    var revision: UInt64 { directory.limitsRevision &+ (isInGrace(Timestamp(milliseconds: 0)) ? 0 : 1) }

    private func isInGrace(_ createdAt: Timestamp) -> Bool {
        grace.end(forCreationAt: createdAt, at: AccessClock.system.now()) != nil
    }

    func limits(of project: String) -> PlanLimits {
        // An invalid id has no quota either.
        let id = ProjectID(unchecked: project)
        guard let quota = directory.quota(of: id) else { return PlanLimits() }
        var limits = PlanLimits(
            entriesMax: quota.entries.map(Int.init), leaderboardsMax: quota.leaderboards.map(Int.init),
            storedBytesMax: quota.storedBytes.map(Int.init))
        let leeway = directory.leeway(of: id)
        limits.isSoft = leeway.letsPlay
        limits.isInGrace = directory.creationTime(of: id).map(isInGrace) ?? false
        limits.isPaused = directory.isDeleted(id)
        if let limit = quota.requestsPerMonth, leeway.requests >= limit { limits.usedUpRequests = Int(limit) }
        return limits
    }
}

extension ProjectUsage {
    /// Usage by the metric names of the admin API.
    var metrics: [String: Int64] {
        var metrics = Dictionary(uniqueKeysWithValues: UsageRow.RunningMetric.allCases.map { ($0.rawValue, self[$0]) })
        metrics[UsageRow.requests] = Int64(clamping: counters.requestsReported)
        return metrics
    }

    private subscript(metric: UsageRow.RunningMetric) -> Int64 {
        switch metric {
        case .leaderboards: Int64(holdings.leaderboards)
        case .entries: Int64(holdings.entries)
        case .storedBytes: Int64(holdings.storedBytes)
        case .scoresAccepted: Int64(clamping: counters.scoresAccepted)
        case .scoresUnchanged: Int64(clamping: counters.scoresUnchanged)
        case .setEntriesChanged: Int64(clamping: counters.setEntriesChanged)
        case .leaderboardsCreated: Int64(clamping: counters.leaderboardsCreated)
        case .leaderboardsDeleted: Int64(clamping: counters.leaderboardsDeleted)
        case .reads: Int64(clamping: counters.readsReported)
        }
    }
}
