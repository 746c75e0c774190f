package import Leaderboards

/// Stores checkpoints as small pieces of bytes that are replaced atomically.
///
/// Every implementation guarantees the following, which `CheckpointStoreConformance` checks:
///
/// - `commit` applies a whole batch or nothing, and returns only once it would survive a power cut.
/// - Reads see only committed batches: neither the one being committed nor a failed one.
/// - A changed piece is reported as `.corrupted`, never returned. Damage affects at most the piece and small neighbours
///   (below about 4 KiB).
/// - After a crash the store has the state of the last successful commit, or that plus the whole batch that was being
///   committed.
/// - After `.noSpace` and `.failed`, earlier batches stay readable, and commits succeed again once the cause is gone,
///   without a restart.
///
/// A large checkpoint takes several batches. Its chunks are committed first (`CheckpointBatch.isFull`), under serials
/// that nothing refers to yet. The last batch writes the manifests that refer to them and removes what they replace. A
/// crash in between leaves the older checkpoint intact, and chunks without a manifest, which the shard finds with
/// `serials` and removes.
///
/// Calls block, so they need a thread that may block, never an event loop. Any number of threads may read; commits run
/// one at a time.
package protocol CheckpointStore: Sendable {
    /// Calls `body` with the piece's bytes, which are valid only during the call. Returns nil if there is no such
    /// piece.
    ///
    /// `body` must not call the store: a commit may be waiting for it to return.
    func withPiece<Result>(
        _ key: CheckpointKey, _ body: (UnsafeRawBufferPointer) throws(CheckpointStoreError) -> Result
    ) throws(CheckpointStoreError) -> Result?

    /// The serials of a shard's pieces of one kind, ascending. Cheap, since it doesn't read the pieces.
    func serials(of kind: CheckpointKey.Kind, shard: ShardID) throws(CheckpointStoreError) -> [UInt64]

    /// Applies the batch atomically: first its writes, then its removals. An empty batch costs nothing.
    func commit(_ batch: CheckpointBatch) throws(CheckpointStoreError)

    /// Waits for running calls and releases files and locks. Later calls fail; closing again does nothing.
    func close()
}

extension CheckpointStore {
    /// A copy of the piece's bytes.
    package func piece(_ key: CheckpointKey) throws(CheckpointStoreError) -> [UInt8]? {
        try withPiece(key) { bytes throws(CheckpointStoreError) in [UInt8](bytes) }
    }
}

package enum CheckpointStoreError: Error, Hashable, Sendable {
    /// A piece was changed, or the store itself is damaged. Use an older checkpoint or another node's.
    case corrupted(String)
    /// The disk is full. Nothing of the batch is visible; a later commit may succeed.
    case noSpace(String)
    /// Any other failure. A failed commit has been applied completely or not at all.
    case failed(String)
    /// The data was written by a newer version of Laurel and is left unchanged.
    case unknownVersion(UInt32)
}
