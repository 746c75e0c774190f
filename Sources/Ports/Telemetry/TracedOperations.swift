import Synchronization

/// The latest operations that this node logged for traced requests. The log has no trace ids, so a webhook asks here
/// which trace its event belongs to.
package final class TracedOperations: Sendable {
    private typealias Records = [SIMD2<UInt64>: [(operations: Range<Int>, context: TraceContext)]]

    /// At least this many records are remembered, and at most twice as many.
    static let recordCount = 8192

    private let records = Mutex((new: Records(), old: Records()))

    package func note(_ operations: Range<Int>, ofRecord record: UInt64, shard: UInt16, in context: TraceContext) {
        records.withLock { records in
            if records.new.count >= Self.recordCount { records = ([:], records.new) }
            records.new[[UInt64(shard), record], default: []].append((operations, context))
        }
    }

    /// For a record that wasn't logged, since another one gets its number.
    package func forget(_ context: TraceContext, ofRecord record: UInt64, shard: UInt16) {
        let key: SIMD2 = [UInt64(shard), record]
        records.withLock { records in
            records.new[key]?.removeAll { $0.context == context }
            records.old[key]?.removeAll { $0.context == context }
        }
    }

    package func context(ofOperation operation: Int, record: UInt64, shard: UInt16) -> TraceContext? {
        let key: SIMD2 = [UInt64(shard), record]
        return records.withLock { ($0.new[key] ?? []) + ($0.old[key] ?? []) }.first { $0.operations ~= operation }?
            .context
    }
}
