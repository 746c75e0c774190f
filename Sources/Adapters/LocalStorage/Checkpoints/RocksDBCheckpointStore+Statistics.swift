import Leaderboards
package import StoragePorts

extension RocksDBCheckpointStore {
    /// The size of the store. Computed from the listing, without reading pieces.
    package struct Statistics: Hashable, Sendable {
        package fileprivate(set) var pieceCounts: [CheckpointKey.Kind: Int] = [:]
        /// Total size of all pieces, uncompressed.
        package fileprivate(set) var pieceBytes: UInt64 = 0
        /// Size of RocksDB's files: compressed, and including removed data that hasn't been compacted yet.
        package fileprivate(set) var diskBytes: UInt64 = 0

        package var pieceCount: Int { pieceCounts.values.reduce(0, +) }
    }

    package func statistics() throws(CheckpointStoreError) -> Statistics {
        var statistics = Statistics()
        var next: [UInt8]? = [KeyLayout.space]
        while let start = next {
            next = try reading { database throws(CheckpointStoreError) in
                statistics.diskBytes = database.property("rocksdb.total-sst-files-size")
                return try statistics.addShard(from: start, in: database)
            }
        }
        return statistics
    }
}

extension RocksDBCheckpointStore.Statistics {
    /// Adds the first shard from `start` on, and returns where to continue.
    fileprivate mutating func addShard(
        from start: [UInt8], in database: Database
    ) throws(CheckpointStoreError) -> [UInt8]? {
        let keys = database.keys(.listing, from: start)
        var shard: ShardID?
        while let key = try keys.key(), let listed = PieceListingKey(decoding: key)?.piece {
            guard listed.shard == shard ?? listed.shard else { return key }
            shard = listed.shard
            let listing = try unsafe keys.withValue { stored throws(CheckpointStoreError) in
                try unsafe PieceListing(stored, key: key)
            }
            pieceCounts[listed.kind, default: 0] += 1
            pieceBytes += UInt64(listing.byteCount)
            keys.next()
        }
        // The shard's pieces follow its listing. Skip them.
        guard let shard else { return nil }
        return KeyLayout.prefix(shard, .piece) + [UInt8](repeating: 0xFF, count: 10)
    }
}
