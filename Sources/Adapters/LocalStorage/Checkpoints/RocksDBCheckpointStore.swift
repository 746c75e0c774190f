package import Leaderboards
package import StoragePorts
internal import Synchronization

/// Stores a node's checkpoints in RocksDB, in a directory of their own.
///
/// The write-ahead log is disabled. A commit is one memtable and one flush: the batch becomes files, which are
/// synced and then added by a single edit of RocksDB's manifest. So after a crash the batch is either complete or
/// absent.
///
/// After a failed commit, RocksDB refuses all writes, but keeps the failed batch in memory and may write it later. So
/// the store stops RocksDB's background work, and reads still work. The next commit closes RocksDB, which drops the
/// failed batch, and opens it again. No restart is necessary.
package final class RocksDBCheckpointStore: CheckpointStore {
    /// The state of the store.
    enum Condition {
        case serving(Database)
        /// A commit failed. Reads work; the next commit first reopens RocksDB.
        case suspended(Database)
        /// Reopening failed, even for reading. The next commit tries again.
        case failed(CheckpointStoreError)
        case closed
    }

    let configuration: Configuration
    let condition: ReadWriteLock<Condition>
    /// Held during a commit, without blocking readers. Lock order: this one first, then `condition`.
    private let committing: Mutex<GarbageCollection>
    private let usesWorkingSpace = Atomic(false)

    /// Opens the store, or creates a new one.
    ///
    /// Throws `.unknownVersion` if a newer version of Laurel wrote it, and `.failed` if another process has it open.
    package init(_ configuration: Configuration) throws(CheckpointStoreError) {
        self.configuration = configuration
        committing = Mutex(GarbageCollection(configuration))
        condition = ReadWriteLock(.serving(try Self.open(configuration)))
    }

    package func withPiece<Result>(
        _ key: CheckpointKey, _ body: (UnsafeRawBufferPointer) throws(CheckpointStoreError) -> Result
    ) throws(CheckpointStoreError) -> Result? {
        try reading { database throws(CheckpointStoreError) -> Result? in
            let encodedKey = key.encodedPieceKey
            return try unsafe database.withValue(encodedKey, .pieces) { stored throws(CheckpointStoreError) in
                try unsafe body(Envelope.open(stored, key: encodedKey, isChecked: checksEnvelopes))
            }
        }
    }

    package func serials(
        of kind: CheckpointKey.Kind, shard: ShardID
    ) throws(CheckpointStoreError) -> [UInt64] {
        try reading { database throws(CheckpointStoreError) in
            var serials: [UInt64] = []
            let prefix = PieceListingKey.prefix(shard, kind)
            if database.gap.withLock({ $0?.covers(prefix: prefix) }) == true { return serials }
            let keys = database.keys(.listing, from: prefix)
            let gap = KeyGap(start: prefix, next: try keys.key())
            database.gap.withLock { $0 = gap }
            while let key = try keys.key(), let listed = PieceListingKey(decoding: key)?.piece {
                guard listed.kind == kind, listed.shard == shard else { break }
                serials.append(listed.serial)
                keys.next()
            }
            return serials
        }
    }

    package func commit(_ batch: CheckpointBatch) throws(CheckpointStoreError) {
        try batch.validate()
        try committing.withLock { collection throws(CheckpointStoreError) in
            if condition.reading({ $0.database?.backgroundErrorCount }) != 0 { collection.pause() }
            let database = try databaseForWriting()
            guard !batch.isEmpty else { return }
            do throws(CheckpointStoreError) { try checkRoom(for: batch, in: database) } catch {
                database.allowCompaction()
                throw error
            }
            do throws(CheckpointStoreError) {
                try database.commit(batch)
            } catch {
                database.stopBackgroundWork()
                condition.writing { $0 = .suspended(database) }
                throw error
            }
            condition.writing { _ in database.publish() }
            database.allowCompaction()
            collection.advance(in: database)
        }
    }

    /// Lets commits use most of `freeBytesMin`, for checkpoints that will free space. Mere removals always may.
    package func useWorkingSpace(_ isAllowed: Bool) { usesWorkingSpace.store(isAllowed, ordering: .relaxed) }

    /// Frees the space of removed pieces now. Commits wait meanwhile.
    package func compact() throws(CheckpointStoreError) {
        try committing.withLock { collection throws(CheckpointStoreError) in
            let database = try databaseForWriting()
            collection.reclaim(in: database)
            if database.backgroundErrorCount > 0 { throw .failed("RocksDB reported a background error") }
        }
    }

    package func close() {
        committing.withLock { _ in
            condition.writing { condition in
                condition.database?.close()
                condition = .closed
            }
        }
    }

    /// The size of RocksDB's tables and blob files, after compression.
    package func diskByteCount() throws(CheckpointStoreError) -> UInt64 {
        try reading { UInt64($0.space.tableBytes + $0.space.blobBytes) }
    }

    deinit { close() }
}

// The store's state.
extension RocksDBCheckpointStore {
    var checksEnvelopes: Bool { configuration.checks.contains(.envelopes) }

    /// Runs `body` on the open database. Commits become visible only between such calls, so `body` reads a consistent
    /// state. It must be short.
    func reading<Result>(
        _ body: (Database) throws(CheckpointStoreError) -> Result
    ) throws(CheckpointStoreError) -> Result {
        try condition.reading { condition throws(CheckpointStoreError) in
            switch condition {
            case .serving(let database), .suspended(let database): try body(database)
            case .failed(let error): throw error
            case .closed: throw .closed
            }
        }
    }

    /// Precondition: `committing` is locked.
    private func databaseForWriting() throws(CheckpointStoreError) -> Database {
        switch condition.reading({ $0 }) {
        // RocksDB also refuses writes after a background error, such as compaction on a full disk.
        case .serving(let database) where database.backgroundErrorCount == 0: database
        case .closed: throw .closed
        default: try reopen()
        }
    }

    /// Drops RocksDB's memory and reopens it from disk. Precondition: `committing` is locked.
    private func reopen() throws(CheckpointStoreError) -> Database {
        // If there is no space for opening, keep the current database for readers.
        try DiskSpace.check(configuration.directory, needed: DiskSpace.neededToOpen)
        return try condition.writing { condition throws(CheckpointStoreError) in
            condition.database?.close()
            do throws(CheckpointStoreError) {
                let database = try Self.open(configuration)
                condition = .serving(database)
                return database
            } catch {
                // A shard would take a failed read for damage.
                condition = (try? Database(configuration, isReadOnly: true)).map { .suspended($0) } ?? .failed(error)
                throw error
            }
        }
    }

    private static func open(_ configuration: Configuration) throws(CheckpointStoreError) -> Database {
        try DiskSpace.check(configuration.directory, needed: DiskSpace.neededToOpen)
        let database = try Database(configuration)
        try StoreVersion.check(database, configuration)
        return database
    }

    private func checkRoom(for batch: CheckpointBatch, in database: Database) throws(CheckpointStoreError) {
        var rest = configuration.freeBytesMin
        // Large batches leave room for the manifests and removals of a later deletion.
        if batch.writes.isEmpty || usesWorkingSpace.load(ordering: .relaxed) {
            rest /= batch.byteCount < 1 << 20 ? 32 : 8
        }
        try DiskSpace.check(configuration.directory, needed: rest + batch.byteCount)
        guard !database.isCompactionStuck else {
            throw .failed(
                "RocksDB has \(Database.filesBeforeCompactionMax) files waiting for compaction, which may be damaged")
        }
    }
}

extension CheckpointStoreError {
    fileprivate static let closed = CheckpointStoreError.failed("the store is closed")
}

extension RocksDBCheckpointStore.Condition {
    fileprivate var database: Database? {
        switch self {
        case .serving(let database), .suspended(let database): database
        case .failed, .closed: nil
        }
    }
}

extension Database {
    /// Hands a batch over in slices, which stay in the processor's cache. It goes in one piece if RocksDB could flush a
    /// part of it: during a collection, or because it might fill the memtable.
    fileprivate func commit(_ batch: CheckpointBatch) throws(CheckpointStoreError) {
        let sliceByteCount = batch.byteCount <= CheckpointBatch.byteCountMax / 2 && !isCollecting ? 256 << 10 : Int.max
        let slice = WriteBatch()
        var byteCount = 0
        for (key, bytes) in batch.writes {
            if byteCount >= sliceByteCount {
                try write(slice)
                slice.removeAll()
                byteCount = 0
            }
            let checksum = slice.put(bytes, at: key.encodedPieceKey)
            let listing = PieceListing(byteCount: UInt32(bytes.count), checksum: checksum)
            slice.put(listing.encoded, at: PieceListingKey(key).encoded)
            byteCount += bytes.count
        }
        for key in batch.removals {
            slice.delete(key.encodedPieceKey)
            slice.delete(PieceListingKey(key).encoded)
        }
        try writeAndFlush(slice)
    }
}
