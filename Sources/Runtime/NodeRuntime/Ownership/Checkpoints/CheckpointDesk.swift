internal import Leaderboards
import NodeCalls
import ShardEngine
internal import ShardModel
internal import StoragePorts
internal import Synchronization

/// Serves this node's checkpoints to other nodes, chunk by chunk.
///
/// The number of open checkpoints is bounded, and one that isn't read any more is closed. While a checkpoint is read,
/// the shard takes none that would remove it, for five minutes at most. After that the reader finds pieces missing, and
/// starts again with a newer one.
final class CheckpointDesk: Sendable {
    private struct Reading {
        var reader: CheckpointReader
        var since: Duration
        var lastUse: Duration
    }

    static let readingCountMax = 4
    private static let patience: Duration = .seconds(10)
    private static let holdMax: Duration = .seconds(300)

    private let store: any CheckpointStore
    private let readings = Mutex<[CheckpointKey: Reading]>([:])

    init(_ store: any CheckpointStore) { self.store = store }

    /// Blocks.
    func chunk(_ question: ChunkQuestion, at now: Duration) throws(ServiceError) -> PeerBytes {
        let key = CheckpointKey(manifest: question.generation, of: ShardID(UInt16(truncatingIfNeeded: question.shard)))
        do throws(CheckpointTransferError) {
            let chunk = try reader(key, at: now).chunk(at: question.place)
            if chunk.isLast { readings.withLock { $0[key] = nil } }
            return PeerBytes(chunk.encoded)
        } catch {
            readings.withLock { $0[key] = nil }
            throw .unavailable("checkpoint \(key.serial) of shard \(key.shard): \(error)", retryAfter: 1)
        }
    }

    private func reader(_ key: CheckpointKey, at now: Duration) throws(CheckpointTransferError) -> CheckpointReader {
        let (found, isFull) = readings.withLock { readings -> (CheckpointReader?, Bool) in
            readings = readings.filter { now - $0.value.lastUse < Self.patience }
            readings[key]?.lastUse = now
            return (readings[key]?.reader, readings.count >= Self.readingCountMax)
        }
        if let found { return found }
        if isFull { throw .unreadable(.failed("too many checkpoints are being read")) }
        let reader = try CheckpointReader(store, shard: key.shard, generation: key.serial)
        readings.withLock { $0[key] = Reading(reader: reader, since: now, lastUse: now) }
        return reader
    }

    /// Whether a node reads a checkpoint and may continue.
    func isReading(_ shard: ShardID, _ generation: UInt64, at now: Duration) -> Bool {
        readings.withLock { readings in
            guard let reading = readings[CheckpointKey(manifest: generation, of: shard)] else { return false }
            return now - reading.lastUse < Self.patience && now - reading.since < Self.holdMax
        }
    }
}
