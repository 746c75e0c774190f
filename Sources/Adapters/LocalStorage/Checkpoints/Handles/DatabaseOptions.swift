internal import AsyncIO
internal import CRocksDB
internal import Glibc
import StoragePorts

/// Owns a `rocksdb_options_t` with the options for checkpoint stores.
@safe struct DatabaseOptions: ~Copyable {
    let handle: OpaquePointer

    init(_ configuration: RocksDBCheckpointStore.Configuration) throws(CheckpointStoreError) {
        unsafe handle = rocksdb_options_create()
        unsafe rocksdb_options_set_create_if_missing(handle, 1)
        unsafe rocksdb_options_set_paranoid_checks(handle, 1)
        unsafe rocksdb_options_set_max_open_files(handle, CInt(configuration.openFilesMax))
        setMemtable()
        setFiles()
        setBlobs()
        _ = Self.backgroundThreads
        setTables(configuration)
        silenceInfoLog()
        neverStall()
        try dropUnflushedOnClose()
        try neverPreallocate()
    }

    deinit { unsafe rocksdb_options_destroy(handle) }

    /// A batch always goes into a single memtable, since RocksDB switches full memtables only between writes. The
    /// buffer is larger than any batch, so that flushes happen only on request. A flush creates files that one
    /// edit of RocksDB's manifest adds. With a single column family this is atomic without `atomic_flush`. Memory is
    /// allocated as needed.
    private borrowing func setMemtable() {
        unsafe rocksdb_options_set_write_buffer_size(handle, 2 * CheckpointBatch.byteCountMax)
        unsafe rocksdb_options_set_max_write_buffer_number(handle, 3)
    }

    /// Starts RocksDB's threads, which inherit policy and priority. With RocksDB's own low priority, nice 19, compaction
    /// would starve on a busy node. Flushes keep the normal one, because shards wait for them.
    private static let backgroundThreads: Void = LogThread(name: "rocksdb:start") {
        SchedulingPolicy.yieldToRequests()
        let environment = unsafe rocksdb_create_default_env()
        unsafe rocksdb_env_set_high_priority_background_threads(environment, 1)
        _ = nice(5)
        unsafe rocksdb_env_set_low_priority_background_threads(environment, 1)
        unsafe rocksdb_env_destroy(environment)
    }.join()

    /// Large pieces go into blob files, which compaction doesn't copy. A file is deleted when compaction has met the
    /// removals of all its pieces, or by `GarbageCollection`.
    private borrowing func setBlobs() {
        unsafe rocksdb_options_set_enable_blob_files(handle, 1)
        unsafe rocksdb_options_set_min_blob_size(handle, 2 << 10)
        unsafe rocksdb_options_set_blob_file_size(handle, UInt64(CheckpointBatch.byteCountTarget))
        unsafe rocksdb_options_set_blob_compression_type(handle, CInt(rocksdb_lz4_compression))
        // Tables with many removals are too small to be compacted for their size, however much they would free.
        unsafe rocksdb_options_add_compact_on_deletion_collector_factory(handle, 1 << 16, 512)
    }

    /// Levelled compaction of keys and small pieces, in files so small that one shard's commit rewrites little of the
    /// others. LZ4 halves typical chunks.
    private borrowing func setFiles() {
        unsafe rocksdb_options_set_level0_file_num_compaction_trigger(handle, 8)
        // Until the first commit, so that it doesn't compete with loading leaderboards.
        unsafe rocksdb_options_set_disable_auto_compactions(handle, 1)
        unsafe rocksdb_options_set_target_file_size_base(handle, 8 << 20)
        unsafe rocksdb_options_set_max_bytes_for_level_base(handle, 512 << 20)
        unsafe rocksdb_options_set_compression(handle, CInt(rocksdb_lz4_compression))
        unsafe rocksdb_options_set_max_background_jobs(handle, 2)
        // Write back continuously, so that the final sync is short and doesn't delay the log's syncs.
        unsafe rocksdb_options_set_bytes_per_sync(handle, 1 << 20)
        unsafe rocksdb_options_set_max_manifest_file_size(handle, 4 << 20)
    }

    /// Blocks of 4 KiB: small pieces share one. The filter avoids reading from files that
    /// only cover the key's range. Indices and filters are in the cache, so that their memory doesn't grow with the
    /// store.
    private borrowing func setTables(_ configuration: RocksDBCheckpointStore.Configuration) {
        let tables = unsafe rocksdb_block_based_options_create()
        defer { unsafe rocksdb_block_based_options_destroy(tables) }
        let cache = unsafe rocksdb_cache_create_lru(configuration.blockCacheBytes)
        // The tables keep their own reference.
        defer { unsafe rocksdb_cache_destroy(cache) }
        unsafe rocksdb_block_based_options_set_block_cache(tables, cache)
        unsafe rocksdb_block_based_options_set_block_size(tables, 4 << 10)
        // Closes even a nearly empty block before a piece that would overfill it, so that damage reaches few pieces.
        unsafe rocksdb_block_based_options_set_block_size_deviation(tables, 99)
        unsafe rocksdb_block_based_options_set_filter_policy(tables, rocksdb_filterpolicy_create_bloom_full(10))
        unsafe rocksdb_block_based_options_set_cache_index_and_filter_blocks(tables, 1)
        unsafe rocksdb_block_based_options_set_pin_l0_filter_and_index_blocks_in_cache(tables, 1)
        unsafe rocksdb_options_set_block_based_table_factory(handle, tables)
    }

    /// Limits RocksDB's `LOG` to the headings written at each opening: Debian's RocksDB aborts the process if it can't
    /// write a line, as on a full disk. Errors are returned by the API anyway.
    private borrowing func silenceInfoLog() {
        let headingsOnly: CInt = 5
        unsafe rocksdb_options_set_info_log_level(handle, headingsOnly)
        unsafe rocksdb_options_set_max_log_file_size(handle, 1 << 20)
        unsafe rocksdb_options_set_keep_log_file_num(handle, 2)
        unsafe rocksdb_options_set_stats_dump_period_sec(handle, 0)
    }

    /// Without this, a flush would wait, possibly for ever, while compaction can't write.
    /// `Database.filesBeforeCompactionMax` limits the number of files instead.
    private borrowing func neverStall() {
        unsafe rocksdb_options_set_level0_slowdown_writes_trigger(handle, .max)
        unsafe rocksdb_options_set_level0_stop_writes_trigger(handle, .max)
        unsafe rocksdb_options_set_soft_pending_compaction_bytes_limit(handle, 0)
        unsafe rocksdb_options_set_hard_pending_compaction_bytes_limit(handle, 0)
    }

    /// If there is something in the memtable when closing, it is a batch whose commit failed, and it must not reappear.
    private borrowing func dropUnflushedOnClose() throws(CheckpointStoreError) {
        try set("avoid_flush_during_shutdown=true")
    }

    /// The 4 MiB for a new manifest could take the space that `DiskSpace.neededToOpen` has ensured for the headings.
    private borrowing func neverPreallocate() throws(CheckpointStoreError) { try set("allow_fallocate=false") }

    /// For options that have no function in the C API.
    private borrowing func set(_ assignment: String) throws(CheckpointStoreError) {
        try unsafe rocksDB("setting options") { unsafe rocksdb_get_options_from_string(handle, assignment, handle, $0) }
    }
}
