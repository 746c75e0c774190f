/// Pieces to write and to remove atomically.
package struct CheckpointBatch: Sendable {
    /// Commit a batch of this size. Smaller batches waste flushes.
    package static let byteCountTarget = 16 << 20
    /// Stores refuse larger batches, to bound the memory of a commit. The largest piece doesn't count, since it can't be
    /// divided: 1024 names of 64 KiB are one piece, and so is the list of a shard's leaderboards.
    package static let byteCountMax = 64 << 20
    /// Limit for writes and removals together. Stores refuse more.
    package static let pieceCountMax = 1 << 16

    package private(set) var writes: [(key: CheckpointKey, bytes: [UInt8])] = []
    /// Applied after the writes, so a piece that is both written and removed is gone.
    package private(set) var removals: [CheckpointKey] = []
    package private(set) var byteCount = 0

    package init() {}

    package mutating func write(_ bytes: [UInt8], to key: CheckpointKey) {
        byteCount += bytes.count
        writes.append((key, bytes))
    }

    package mutating func remove(_ key: CheckpointKey) { removals.append(key) }

    package var pieceCount: Int { writes.count + removals.count }
    package var isEmpty: Bool { writes.isEmpty && removals.isEmpty }

    /// Whether to commit now and begin another batch.
    package var isFull: Bool { byteCount >= Self.byteCountTarget || pieceCount >= Self.pieceCountMax / 2 }

    /// Checks the limits. Every store calls this before it changes anything.
    package func validate() throws(CheckpointStoreError) {
        guard byteCount - (writes.lazy.map(\.bytes.count).max() ?? 0) <= Self.byteCountMax else {
            throw .failed("a batch has \(byteCount) bytes; the limit is \(Self.byteCountMax)")
        }
        guard pieceCount <= Self.pieceCountMax else {
            throw .failed("a batch has \(pieceCount) pieces; the limit is \(Self.pieceCountMax)")
        }
    }
}
