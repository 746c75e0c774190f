internal import Glibc
import StoragePorts

/// The format version of a store.
package enum StoreVersion {
    /// Version 1: `Envelope` 1 around every value; the keys of `Keys`.
    package static let current: UInt32 = 1

    /// Refuses stores of newer versions, and marks a new store.
    static func check(
        _ database: Database, _ configuration: RocksDBCheckpointStore.Configuration
    ) throws(CheckpointStoreError) {
        if let bytes = try database.smallValue(StoreVersionKey.encoded) {
            guard bytes.count == 4 else { throw .corrupted("the version of the store has \(bytes.count) bytes") }
            let found = UInt32(bigEndianBytes: bytes)
            guard found <= configuration.storeVersion else { throw .unknownVersion(found) }
        } else if try database.keys(.listing, from: []).key() == nil {
            try write(configuration.storeVersion, to: database)
            try syncParent(of: configuration.directory)
        } else {
            throw .corrupted("\(configuration.directory): has data, but no format version")
        }
    }

    private static func write(_ version: UInt32, to database: Database) throws(CheckpointStoreError) {
        let batch = WriteBatch()
        batch.put(version.bigEndianBytes, at: StoreVersionKey.encoded)
        try database.writeAndFlush(batch)
        database.publish()
    }

    /// RocksDB syncs its directory, but not the directory's entry in its parent.
    private static func syncParent(of directory: String) throws(CheckpointStoreError) {
        let descriptor = unsafe open(directory + "/..", O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { throw .failed("opening the parent of \(directory): error \(errno)") }
        defer { Glibc.close(descriptor) }
        guard fsync(descriptor) == 0 else { throw .failed("syncing the parent of \(directory): error \(errno)") }
    }
}
