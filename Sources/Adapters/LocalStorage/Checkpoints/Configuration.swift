extension RocksDBCheckpointStore {
    /// Options of a store. All may differ between nodes.
    package struct Configuration: Sendable {
        /// The directory of the store. Created if missing; its parent must exist.
        package var directory: String

        /// Memory for indices, filters and the listing, in bytes. Default 32 MiB. Pieces aren't cached, since each is
        /// read once, when its leaderboard is loaded. A store of 100 GB has about 120 MB of indices and is slower with
        /// a smaller cache. In addition, a commit takes twice the size of its batch, at most 128 MiB.
        package var blockCacheBytes = 32 << 20

        /// Limit for open files. Default 256.
        package var openFilesMax = 256

        /// Disk space that a commit must leave free, in bytes, or it is refused with `.noSpace`. Default 64 MiB.
        /// Compaction needs it, and the node's log may be on the same disk.
        package var freeBytesMin = 64 << 20

        /// Removed pieces may take as much space as the live ones, or this many bytes. Default 64 MiB.
        package var garbageBytesAllowed = 64 << 20

        /// Blob files beyond one for each 4 MiB, before they are merged. Default 2048.
        package var smallFilesMax = 2048

        /// Age at which a blob file is rewritten, so that erased data leaves the disk. Default two days, by when its
        /// idempotency keys have expired.
        package var fileSecondsMax = 2 * 86_400

        /// Checks when reading a piece. Only tests disable some.
        package var checks = Checks.all

        /// Format version of new stores, and the newest one that can be opened. Only tests change it.
        package var storeVersion = StoreVersion.current

        package init(directory: String) { self.directory = directory }
    }

    /// The two checks of a piece that is read.
    package struct Checks: OptionSet, Sendable {
        package let rawValue: Int

        package init(rawValue: Int) { self.rawValue = rawValue }

        /// RocksDB's checksum of the block.
        package static let blocks = Checks(rawValue: 1)
        /// The checksum of Laurel's own envelope.
        package static let envelopes = Checks(rawValue: 2)
        package static let all: Checks = [.blocks, .envelopes]
    }
}
