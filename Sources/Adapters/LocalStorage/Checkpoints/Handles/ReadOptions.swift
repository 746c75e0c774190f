internal import CRocksDB

/// Owns a `rocksdb_readoptions_t`.
@safe struct ReadOptions: ~Copyable {
    let handle: OpaquePointer

    init(verifiesBlocks: Bool, fillsCache: Bool) {
        unsafe handle = rocksdb_readoptions_create()
        unsafe rocksdb_readoptions_set_verify_checksums(handle, verifiesBlocks ? 1 : 0)
        unsafe rocksdb_readoptions_set_fill_cache(handle, fillsCache ? 1 : 0)
    }

    deinit { unsafe rocksdb_readoptions_destroy(handle) }
}
