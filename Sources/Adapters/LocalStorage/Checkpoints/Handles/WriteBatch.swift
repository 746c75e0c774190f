internal import CRocksDB
import StoragePorts

/// Owns a `rocksdb_writebatch_t`.
@safe struct WriteBatch: ~Copyable {
    let handle: OpaquePointer

    init() { unsafe handle = rocksdb_writebatch_create() }

    deinit { unsafe rocksdb_writebatch_destroy(handle) }

    /// Stores a copy of `bytes` in an envelope, and returns its checksum.
    @discardableResult
    func put(_ bytes: [UInt8], at key: [UInt8]) -> UInt32 {
        let header = Envelope.header(key: key, bytes: bytes)
        unsafe key.withUnsafeBytes { key in
            unsafe header.withUnsafeBytes { header in
                unsafe bytes.withUnsafeBytes { bytes in
                    var keyPart: UnsafePointer<CChar>? = unsafe key.characters
                    var keyCount = key.count
                    var parts = unsafe [header.characters, bytes.characters]
                    let counts = [header.count, bytes.count]
                    unsafe rocksdb_writebatch_putv(handle, 1, &keyPart, &keyCount, 2, &parts, counts)
                }
            }
        }
        return UInt32(bigEndianBytes: header[4...])
    }

    func removeAll() { unsafe rocksdb_writebatch_clear(handle) }

    func delete(_ key: [UInt8]) {
        unsafe key.withUnsafeBytes { key in unsafe rocksdb_writebatch_delete(handle, key.characters, key.count) }
    }
}

extension UnsafeRawBufferPointer {
    /// The bytes with the type that the C API expects.
    var characters: UnsafePointer<CChar>? { unsafe baseAddress?.assumingMemoryBound(to: CChar.self) }
}
