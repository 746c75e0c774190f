package import Leaderboards
internal import NodeCalls
internal import ShardEngine

extension Node {
    /// The time of the latest record in this node's shards, or 1970 if they are empty. Nil unless the node serves.
    package func latestRecordTime() async -> Timestamp? {
        guard let shards = try? shards() else { return nil }
        let times: [Timestamp?] = await shards.inspect { $0.state.isLent ? nil : $0.shard.time }
        return times.compactMap { $0 }.reduce(Timestamp(milliseconds: 0), max)
    }
}

extension ShardActor {
    /// The time that the next record would get. Reads use it, so they show the season that writes go to.
    var currentTime: Timestamp { max(environment.clock.now(), shard.time) }
}
