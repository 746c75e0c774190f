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
        guard let shards = try? shards() else { return usage }
        let parts = Dictionary(grouping: usage) { $0.place(among: shardCount) }
        // All at the same time, so that one sync serves them.
        return await withTaskGroup(of: [ReportedUsage].self) { group in
            for (place, reports) in parts { group.addTask { await shards[place].report(reports) } }
            return await group.reduce(into: []) { $0 += $1 }
        }
    }
}

extension ShardActor {
    func usage(of project: String, at place: ShardPlace? = nil) async throws(ServiceError) -> Positioned<ProjectUsage> {
        try await show(at: place) { shard in shard.usage(of: project) }
    }

    func usageOfAll(at place: ShardPlace? = nil) async throws(ServiceError) -> Positioned<
        [(project: String, usage: ProjectUsage)]
    > {
        try await show(at: place) { shard in shard.usageOfAll }
    }

    /// Returns the reports that certainly weren't counted.
    fileprivate func report(_ reports: [ReportedUsage]) async -> [ReportedUsage] {
        var rest = reports[...]
        while !rest.isEmpty {
            let part = rest.prefix(ReportedUsage.countAtOnce)
            do throws(ServiceError) {
                try await count(part)
                rest = rest.dropFirst(part.count)
            } catch {
                return Array(error.mayHaveHappened ? rest.dropFirst(part.count) : rest)
            }
        }
        return []
    }

    /// Precondition: at most `countAtOnce` reports.
    func count(_ reports: ArraySlice<ReportedUsage>) async throws(ServiceError) {
        try admitWrite()
        _ = try await write { shard, record in shard.report(reports, into: &record) }
    }
}
