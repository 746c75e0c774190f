import Leaderboards
import ShardModel
import StoragePorts

/// An empty, read-only log and checkpoint store, for shards that are rebuilt from a backup's files.
struct NoStorage: CommitLog, CheckpointStore {
    func append(_ record: EncodedRecord, after expected: LogPosition?) async throws(AppendError) -> LogPosition {
        throw .closed
    }
    func lastPositions() -> [ShardID: LogPosition] { [:] }
    func firstPosition() -> LogPosition { .start }
    func entries(from position: LogPosition) async throws(ReadError) -> any LogEntries {
        throw .failed("there is no log")
    }
    func truncate(below position: LogPosition) async throws(AppendError) {}

    func withPiece<Result>(
        _ key: CheckpointKey, _ body: (UnsafeRawBufferPointer) throws(CheckpointStoreError) -> Result
    ) throws(CheckpointStoreError) -> Result? { nil }
    func serials(of kind: CheckpointKey.Kind, shard: ShardID) throws(CheckpointStoreError) -> [UInt64] { [] }
    func commit(_ batch: CheckpointBatch) throws(CheckpointStoreError) { throw .failed("there is no store") }
    func close() {}
}
