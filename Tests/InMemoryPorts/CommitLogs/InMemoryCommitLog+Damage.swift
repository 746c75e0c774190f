package import Leaderboards
internal import ShardModel
import StoragePorts
internal import Synchronization

// For tests: logs that have lost records.
extension InMemoryCommitLog {
    /// Removes a shard's records after `number`.
    ///
    /// - Parameter numbersAnew: whether the log reuses the positions of the lost records
    package func loseEnd(of shard: ShardID, behind number: UInt64, numbersAnew: Bool) {
        state.withLock { state in
            state.records.removeAll { $0.record.shard == shard && $0.record.number > number }
            state.findLast(of: shard)
            if numbersAnew { state.nextPosition = (state.records.map(\.position.value).max() ?? 0) + 1 }
        }
    }

    /// Removes some of a shard's records.
    package func lose(_ numbers: ClosedRange<UInt64>, of shard: ShardID) {
        state.withLock { state in
            state.records.removeAll { $0.record.shard == shard && numbers.contains($0.record.number) }
            state.findLast(of: shard)
        }
    }
}

extension InMemoryCommitLog.State {
    fileprivate mutating func findLast(of shard: ShardID) {
        last[shard] = records.last { $0.record.shard == shard }.map { position, record in
            let decoded = try! record.bytes.withUnsafeBytes { try LogRecord.decode($0) }
            return (position, decoded.record, record.hash)
        }
    }
}
