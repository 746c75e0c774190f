package import Leaderboards
package import StoragePorts
internal import Synchronization

// For the case that acknowledged records are lost for good.
extension StreamLog {
    package func visibleTail(of shard: ShardID) async throws(ReadError) -> LogTail? {
        try await reader.visibleTail(of: shard)
    }

    package func forget(_ shard: ShardID) {
        witness.forget(shard)
        // The stream may now end earlier than before, and accepts new records there.
        lastKnown.withLock { $0 = .start }
    }
}
