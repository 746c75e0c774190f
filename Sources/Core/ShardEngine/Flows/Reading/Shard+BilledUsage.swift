import Leaderboards
package import ShardModel

extension Shard {
    /// The activity and holdings of a project in this shard.
    package func usage(of project: String) -> ProjectUsage { usage[project].map(billedUsage) ?? ProjectUsage() }

    /// All projects with any activity or holdings in this shard, sorted by name.
    package var usageOfAll: [(project: String, usage: ProjectUsage)] {
        let all = usage.all.map { (project: $0.project, usage: billedUsage(of: $0)) }
        return all.filter { $0.usage != ProjectUsage() }.sorted { $0.project < $1.project }
    }

    private func billedUsage(of account: UsageAccount) -> ProjectUsage {
        var billed = account.usage
        billed.holdings.storedBytes += erasureLog.billedBytes(of: account.project)
        return billed
    }
}
