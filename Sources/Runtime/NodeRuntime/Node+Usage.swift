import AsyncIO
internal import Leaderboards
import ShardEngine
package import NodeCalls
package import ShardModel

extension Node: UsageService {
    package func usage(of project: String) async throws(ServiceError) -> Positioned<ProjectUsage> {
        var sum = Positioned(ProjectUsage(), at: .start)
        for share in try await askShards({ shard throws(ServiceError) in try await shard.usage(of: project) }) {
            sum.value += share.value
            sum.position = max(sum.position, share.position)
        }
        return sum
    }

    package func usageOfAll() async throws(ServiceError) -> Positioned<[String: ProjectUsage]> {
        var sums = Positioned([String: ProjectUsage](), at: .start)
        for shares in try await askShards({ shard throws(ServiceError) in try await shard.usageOfAll() }) {
            for (project, usage) in shares.value { sums.value[project, default: ProjectUsage()] += usage }
            sums.position = max(sums.position, shares.position)
        }
        return sums
    }

    package func report(usage: [ReportedUsage]) async -> [ReportedUsage] {
        await report(usage) { part, shard throws(ServiceError) in try await self.report(part, in: shard) }
    }

    /// Passes each shard its reports in parts. Returns those that certainly weren't counted.
    package func report(
        _ usage: [ReportedUsage],
        to count: @escaping @Sendable ([ReportedUsage], _ shard: Int) async throws(ServiceError) -> Void
    ) async -> [ReportedUsage] {
        // All at the same time, so that one sync serves them.
        await Dictionary(grouping: usage) { $0.place(among: shardCount) }.concurrentMap { group -> [ReportedUsage] in
            for start in stride(from: 0, to: group.value.count, by: ReportedUsage.countAtOnce) {
                let part = Array(group.value[start...].prefix(ReportedUsage.countAtOnce))
                do throws(ServiceError) { try await count(part, group.key) } catch {
                    return Array(group.value.dropFirst(error.mayHaveHappened ? start + part.count : start))
                }
            }
            return []
        }.flatMap { $0 }
    }
}

extension ShardActor {
    func usage(of project: String, at place: ShardPlace? = nil) async throws(ServiceError) -> Positioned<ProjectUsage> {
        try await show(at: place) { shard in shard.usage(of: project) }
    }

    /// Billing and metrics ask all shards every few seconds. A former owner's totals are merely behind, which the next
    /// reading makes up for, so this renews no lease.
    func usageOfAll(at place: ShardPlace? = nil) async throws(ServiceError) -> Positioned<
        [(project: String, usage: ProjectUsage)]
    > {
        try await show(at: place, needsLease: false) { shard in shard.usageOfAll }
    }

    /// Precondition: at most `countAtOnce` reports.
    func count(_ reports: ArraySlice<ReportedUsage>) async throws(ServiceError) {
        try admitWrite()
        _ = try await write("report usage") { shard, record in shard.report(reports, into: &record) }
    }
}
