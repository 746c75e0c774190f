import ShardEngine
package import ShardModel

extension Node {
    /// The leaderboards with waiting runs in the shards that this node owns.
    package func ownRunBacklogs() async -> [OwnRunBacklog] {
        guard let shards = try? shards() else { return [] }
        let found: [[OwnRunBacklog]] = await shards.inspect {
            $0.mayDoOwnWork && !$0.state.isLent ? $0.shard.runs.ownBacklogs() : []
        }
        return Array(found.joined())
    }

    /// The same for those that have begun or continued to reject most runs of a build, since the last call.
    package func takeRunAlarms() async -> [RunHealth] {
        guard let shards = try? shards() else { return [] }
        let found: [[RunHealth]] = await shards.inspect { $0.shard.runs.takeAlarms() }
        return Array(found.joined())
    }

    /// The same for held results.
    package func ownHeldResults() async -> [HeldResults] {
        guard let shards = try? shards() else { return [] }
        let found: [[HeldResults]] = await shards.inspect {
            $0.mayDoOwnWork && !$0.state.isLent ? $0.shard.results.held(project: nil) : []
        }
        return Array(found.joined())
    }
}
