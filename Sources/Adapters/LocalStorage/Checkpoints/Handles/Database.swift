internal import CRocksDB
import StoragePorts
internal import Synchronization

/// Owns an open `rocksdb_t` and the snapshot that readers use.
///
/// The snapshot is renewed only after a flush: a batch is in RocksDB's memtable before it is on disk, and must not be
/// visible yet. (Renewing it lets RocksDB rewrite some files, which added 1 % to the bytes written.)
///
/// Safe to share: RocksDB is thread-safe, and the other state changes only in `publish` and `close`, which the store
/// calls while holding its lock exclusively.
@safe final class Database: @unchecked Sendable {
    private let handle: OpaquePointer
    private var snapshot: OpaquePointer?
    private var isOpen = true
    private let pieceReads: ReadOptions
    private let listingReads: ReadOptions
    private let compacts = Atomic(false)
    private let collects = Atomic(false)
    private let collector = Mutex<LogThread?>(nil)
    /// The last range of keys that was found empty in the snapshot. Recovery lists each kind of each shard, and most have none.
    let gap = Mutex<KeyGap?>(nil)

    init(_ configuration: RocksDBCheckpointStore.Configuration, isReadOnly: Bool = false) throws(CheckpointStoreError) {
        let options = try DatabaseOptions(configuration)
        let directory = configuration.directory
        let opened = try unsafe rocksDB("opening \(directory)") { message -> OpaquePointer? in
            guard isReadOnly else { return unsafe rocksdb_open(options.handle, directory, message) }
            // Without a limit, RocksDB may choose a reader that can't read blob files.
            unsafe rocksdb_options_set_max_open_files(options.handle, 256)
            return unsafe rocksdb_open_for_read_only(options.handle, directory, 0, message)
        }
        unsafe handle = opened!
        let verifiesBlocks = configuration.checks.contains(.blocks)
        pieceReads = ReadOptions(verifiesBlocks: verifiesBlocks, fillsCache: false)
        listingReads = ReadOptions(verifiesBlocks: verifiesBlocks, fillsCache: true)
        publish()
    }

    deinit { close() }

    /// Closes at once, not with the last reference, since the directory may be reopened.
    func close() {
        guard isOpen else { return }
        isOpen = false
        stopBackgroundWork()
        awaitCollection()
        unsafe rocksdb_release_snapshot(handle, snapshot)
        unsafe rocksdb_close(handle)
    }

    /// Makes everything flushed so far visible to readers.
    func publish() {
        gap.withLock { $0 = nil }
        let previous = unsafe snapshot
        unsafe snapshot = rocksdb_create_snapshot(handle)
        unsafe rocksdb_readoptions_set_snapshot(pieceReads.handle, snapshot)
        unsafe rocksdb_readoptions_set_snapshot(listingReads.handle, snapshot)
        if let previous = unsafe previous { unsafe rocksdb_release_snapshot(handle, previous) }
    }
}

// Reading.
extension Database {
    enum Reads {
        /// Read once, so not cached.
        case pieces
        /// Small and read often, so cached.
        case listing
    }

    /// Calls `body` with the value in RocksDB's own memory, without a copy. Nil if there is none.
    func withValue<Result>(
        _ key: [UInt8], _ reads: Reads, _ body: (UnsafeRawBufferPointer) throws(CheckpointStoreError) -> Result
    ) throws(CheckpointStoreError) -> Result? {
        let value = try unsafe rocksDB("reading") { message in
            unsafe key.withUnsafeBytes { key in
                unsafe rocksdb_get_pinned(handle, options(reads), key.characters, key.count, message)
            }
        }
        guard let value = unsafe value else { return nil }
        defer { unsafe rocksdb_pinnableslice_destroy(value) }
        var count = 0
        let start = unsafe rocksdb_pinnableslice_value(value, &count)
        return try unsafe body(UnsafeRawBufferPointer(start: start, count: count))
    }

    /// A copy of a small value, checked and without its envelope.
    func smallValue(_ key: [UInt8]) throws(CheckpointStoreError) -> [UInt8]? {
        try unsafe withValue(key, .listing) { stored throws(CheckpointStoreError) in
            try unsafe [UInt8](Envelope.open(stored, key: key))
        }
    }

    func keys(_ reads: Reads, from key: [UInt8]) -> KeyIterator {
        let iterator = unsafe KeyIterator(owning: rocksdb_create_iterator(handle, options(reads)))
        iterator.seek(key)
        return iterator
    }

    private func options(_ reads: Reads) -> OpaquePointer {
        unsafe reads == .pieces ? pieceReads.handle : listingReads.handle
    }

    /// One of RocksDB's counters or sizes. 0 if the name is unknown.
    func property(_ name: String) -> UInt64 {
        // Some are only available as text.
        guard let text = unsafe rocksdb_property_value(handle, name) else { return 0 }
        defer { unsafe rocksdb_free(text) }
        return UInt64(unsafe String(cString: text)) ?? 0
    }
}

// Writing.
extension Database {
    /// Returns when the batch is on disk. After an error it may remain in memory until `close`.
    func writeAndFlush(_ batch: borrowing WriteBatch) throws(CheckpointStoreError) {
        try write(batch)
        let options = unsafe rocksdb_flushoptions_create()
        defer { unsafe rocksdb_flushoptions_destroy(options) }
        unsafe rocksdb_flushoptions_set_wait(options, 1)
        try unsafe rocksDB("flushing a batch") { unsafe rocksdb_flush(handle, options, $0) }
    }

    /// Adds to the memtable. The batch is neither visible nor on disk before the next flush.
    func write(_ batch: borrowing WriteBatch) throws(CheckpointStoreError) {
        let options = unsafe rocksdb_writeoptions_create()
        defer { unsafe rocksdb_writeoptions_destroy(options) }
        // No write-ahead log, since a flush follows.
        unsafe rocksdb_writeoptions_disable_WAL(options, 1)
        let batchHandle = unsafe batch.handle
        try unsafe rocksDB("writing a batch") { unsafe rocksdb_write(handle, options, batchHandle, $0) }
    }

    /// If compaction can't be started, the next call tries again.
    func allowCompaction() {
        if compacts.load(ordering: .relaxed) { return }
        compacts.store(set("disable_auto_compactions", to: "false"), ordering: .relaxed)
    }

    /// Changes an option. False if that failed.
    private func set(_ name: String, to value: String) -> Bool {
        let isSet: Void? = try? unsafe rocksDB("setting options") { message in
            unsafe name.withCString { name in
                unsafe value.withCString { unsafe rocksdb_set_options(handle, 1, [name], [$0], message) }
            }
        }
        return isSet != nil
    }

    /// Stops background work permanently, or RocksDB would flush a failed batch once there is space again. Reads still
    /// work.
    func stopBackgroundWork() { unsafe rocksdb_cancel_all_background_work(handle, 1) }

    /// Errors of background work, such as compaction, since opening.
    var backgroundErrorCount: UInt64 { property("rocksdb.background-errors") }

    /// Whether files pile up, which slows down reads, and nothing compacts them.
    var isCompactionStuck: Bool {
        property("rocksdb.num-files-at-level0") >= Self.filesBeforeCompactionMax
            && property("rocksdb.num-running-compactions") == 0
    }

    /// Compaction starts at 8 files. If there are this many, it is failing, for example because of a damaged file.
    static let filesBeforeCompactionMax: UInt64 = 400
}

// Freeing space.
extension Database {
    /// The sizes of the files, after compression.
    struct Space {
        let tableBytes: Int
        let blobBytes: Int
        let blobFileCount: Int
        /// Removed pieces in blob files.
        let garbageBytes: Int

        var liveBytes: Int { max(tableBytes + blobBytes - garbageBytes, 0) }
    }

    var space: Space {
        Space(
            tableBytes: Int(property("rocksdb.live-sst-files-size")),
            blobBytes: Int(property("rocksdb.live-blob-file-size")),
            blobFileCount: Int(property("rocksdb.num-blob-files")),
            garbageBytes: Int(property("rocksdb.live-blob-file-garbage-size")))
    }

    /// While this is true, RocksDB may flush at any moment.
    var isCollecting: Bool { collects.load(ordering: .acquiring) }

    /// Rewrites the oldest `share` of the blob files in the background. A failure counts as a background error.
    func collect(share: Double) {
        awaitCollection()
        collects.store(true, ordering: .releasing)
        let thread = LogThread(name: "rocksdb:collect") { [self] in
            defer { collects.store(false, ordering: .releasing) }
            guard set("blob_garbage_collection_age_cutoff", to: "\(share)"),
                set("enable_blob_garbage_collection", to: "true")
            else { return }
            let options = unsafe rocksdb_compactoptions_create()
            defer { unsafe rocksdb_compactoptions_destroy(options) }
            let forceOnce: UInt8 = 3
            unsafe rocksdb_compactoptions_set_bottommost_level_compaction(options, forceOnce)
            unsafe rocksdb_compactoptions_set_exclusive_manual_compaction(options, 1)
            unsafe rocksdb_compact_range_opt(handle, options, nil, 0, nil, 0)
            _ = set("enable_blob_garbage_collection", to: "false")
        }
        collector.withLock { $0 = thread }
    }

    func awaitCollection() { collector.withLock { $0.take() }?.join() }
}

/// A range without keys.
struct KeyGap {
    let start: [UInt8]
    /// The first key after it, if there is one.
    let next: [UInt8]?

    func covers(prefix: [UInt8]) -> Bool {
        !prefix.lexicographicallyPrecedes(start)
            && next.map { prefix.lexicographicallyPrecedes($0.prefix(prefix.count)) } ?? true
    }
}
