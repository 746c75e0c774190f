package import Leaderboards
package import StoragePorts

extension StreamLog {
    package func endQuarantine(of shard: ShardID) { gates.endQuarantine(shard) }

    package func condition() async -> LogCondition {
        var condition = LogCondition(name: group.stream)
        async let listed = consumersOrProblem()
        do throws(LogReader.Trouble) {
            let info = try await reader.streamInfo()
            condition.recordCount = info.state?.messages
            condition.byteCount = info.state?.bytes
            condition.byteCountMax = info.config?.max_bytes.flatMap { $0 > 0 ? UInt64($0) : nil }
            condition.leader = info.cluster?.leader
            condition.replicas = info.cluster?.leader.map { [.init(name: $0, isCurrent: true)] } ?? []
            condition.replicas += (info.cluster?.replicas ?? []).map(\.condition)
        } catch {
            condition.problem = error.reason
        }
        (condition.consumers, condition.consumersProblem) = await listed
        return condition
    }

    private func consumersOrProblem() async -> ([LogConsumer], String?) {
        do throws(LogReader.Trouble) {
            let consumers = try await listConsumers()
            return (consumers, nil)
        } catch {
            return ([], error.reason)
        }
    }
}

extension JetStreamAPI.StreamInfo.Peer {
    /// A replica answers its leader at least every second.
    private static let silenceMax = Duration.seconds(3)
    private static let lagMax: UInt64 = 1000

    var answers: Bool { active.map { $0 > 0 && .nanoseconds($0) < Self.silenceMax } ?? false }

    /// JetStream's `current` is false whenever the other two replicas have committed the latest record first.
    var condition: LogCondition.Replica {
        let isOnline = offline != true
        return LogCondition.Replica(
            name: name, isCurrent: isOnline && current == true,
            isCloseBehind: isOnline && answers && (1...Self.lagMax).contains(lag ?? 0))
    }
}
