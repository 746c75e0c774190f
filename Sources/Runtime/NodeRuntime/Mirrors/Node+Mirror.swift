import AsyncIO
internal import ClusterTopology
internal import Leaderboards
package import NodeCalls
internal import StoragePorts

// A node's reports about its mirror of another region.
extension Node {
    /// - Parameter askingLogs: whether to ask the logs where they end
    package func mirrorSight(askingLogs: Bool) async -> MirrorSight {
        let report = await report(on: [])
        var sight = MirrorSight(
            state: report.state, shardCount: report.shardCount,
            followedCount: report.shards.count { $0.role == .follower && !$0.isBehind }, age: await oldestAge())
        if askingLogs { sight.logs = await logSights() }
        return sight
    }

    /// Nil if that of one shard is unknown.
    private func oldestAge() async -> Duration? {
        guard let ages = await (try? shards())?.inspect({ $0.age }), !ages.contains(nil) else { return nil }
        return ages.compactMap { $0 }.reduce(.zero, max)
    }

    private func logSights() async -> [MirrorLogSight] {
        let logs = cluster?.logs ?? []
        return await logs.indices.concurrentMap { number in
            var sight = MirrorLogSight(group: number)
            do throws(ReadError) {
                sight.end = try await logs[number].fill().end
                sight.originEnd = LogPosition((try await logs[number].end().last?.value ?? 0) + 1)
            } catch {
                sight.problem = "\(error)"
            }
            return sight
        }
    }
}
