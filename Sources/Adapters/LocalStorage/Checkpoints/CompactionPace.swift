/// Decides when RocksDB may compact.
///
/// The files of one shard all overlap, so each compaction rewrites all of its pieces. A large checkpoint has dozens of
/// files, and ends by removing the pieces of an old one: one compaction after that does the work of several.
struct CompactionPace {
    /// With this many waiting files, reads get slow and compaction runs anyway.
    static let waitingFilesMax: UInt64 = 48
    /// Full batches are followed by the remaining chunks, the manifests and the removals.
    private static let closingBatchCount = 3

    private var batchesLeft = 0

    /// Whether compaction may run from this batch on.
    mutating func allows(batchIsLarge: Bool, waitingFiles: UInt64) -> Bool {
        batchesLeft = batchIsLarge ? Self.closingBatchCount : max(0, batchesLeft - 1)
        return batchesLeft == 0 || waitingFiles >= Self.waitingFilesMax
    }
}
