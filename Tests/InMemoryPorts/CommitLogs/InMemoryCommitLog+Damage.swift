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
            state.lose(of: shard) { $0 > number }
            if numbersAnew { state.nextPosition = (state.records.map(\.position.value).max() ?? 0) + 1 }
        }
    }

    /// Removes some of a shard's records.
    package func lose(_ numbers: ClosedRange<UInt64>, of shard: ShardID) {
        state.withLock { state in state.lose(of: shard) { numbers.contains($0) } }
    }
}

extension InMemoryCommitLog.State {
    fileprivate mutating func lose(of shard: ShardID, where isLost: (UInt64) -> Bool) {
        let positions = Set(records.filter { $0.record.shard == shard && isLost($0.record.number) }.map(\.position))
        records.removeAll { positions.contains($0.position) }
        lost[shard, default: []].formUnion(positions)
        last[shard] = records.last { $0.record.shard == shard }.map { position, record in
            let decoded = try! record.bytes.withUnsafeBytes { try LogRecord.decode($0) }
            return (position, decoded.record, record.hash)
        }
    }
}
