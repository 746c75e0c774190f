package import Leaderboards
import NodeCalls
package import StoragePorts

/// A durable consumer of a log group, and whether the log keeps records because of it.
package struct ConsumerState: Sendable {
    /// The log's name, and its number.
    package var log: String
    var group: Int
    package var consumer: LogConsumer
    /// Checkpoints contain records that it hasn't acknowledged. Without this consumer they could be cut, now or when
    /// they are old enough.
    package var holdsCut: Bool

    /// The earliest position of an unacknowledged record; nil if it is unknown, or if there is none.
    package var oldest: LogPosition? { consumer.unacknowledgedCount == 0 ? nil : consumer.floor }
}

extension ClusterState {
    func consumers(of logGroups: [LogCondition]) -> [ConsumerState] {
        let shards = shards
        return logGroups.enumerated().flatMap { number, group in
            group.consumers.map { consumer in
                let holdsCut = shards.contains { shard in
                    Int(shard.id.number) % logGroups.count == number && consumer.reads(shard.id)
                        && consumer.holds(shard.owner?.sight.checkpointPosition ?? .start)
                }
                return ConsumerState(log: group.name, group: number, consumer: consumer, holdsCut: holdsCut)
            }
        }
    }
}

extension LogConsumer {
    /// Whether it needs records that a checkpoint contains. If its position is unknown, it may.
    fileprivate func holds(_ checkpoint: LogPosition) -> Bool {
        guard let floor else { return true }
        return unacknowledgedCount != 0 && floor <= checkpoint
    }
}
