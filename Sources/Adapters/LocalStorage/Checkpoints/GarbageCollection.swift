internal import Glibc
import StoragePorts

/// Decides when the oldest blob files are rewritten without their removed pieces.
///
/// Most files need none of this, since their pieces are removed together. RocksDB's own collection would copy the oldest
/// files in every compaction, although they hold what lasts longest.
struct GarbageCollection {
    /// How much one pass reads, unless the tables are larger: it rewrites them too.
    private static let passByteCount = 256 << 20

    private let configuration: RocksDBCheckpointStore.Configuration
    private var pausedUntil = ContinuousClock.now
    /// No blob file is older. In seconds since 1970.
    private var oldestFileTime = 0

    init(_ configuration: RocksDBCheckpointStore.Configuration) { self.configuration = configuration }

    /// A pass that meets a damaged piece stops RocksDB, so it must not be repeated at every commit.
    mutating func pause() { pausedUntil = .now + .seconds(600) }

    /// Starts a pass if one is due. Call this between commits. Waits for the previous pass if collection has fallen far behind.
    mutating func advance(in database: Database) {
        if excess(of: database.space) > 2 { database.awaitCollection() }
        guard !database.isCollecting, pausedUntil <= .now else { return }
        let space = database.space
        guard excess(of: space) > 1 || (space.garbageBytes > 0 && hasOldFile()) else { return }
        let byteCount = max(Self.passByteCount, space.tableBytes)
        let needed = configuration.freeBytesMin + min(byteCount, space.liveBytes)
        guard DiskSpace.freeBytes(configuration.directory) ?? .max >= needed else { return }
        // RocksDB rounds down to whole files.
        let share = Double(byteCount) / Double(space.blobBytes) + 1 / Double(space.blobFileCount)
        database.collect(share: min(share, 1))
    }

    /// Collects on a full disk, in passes that fit, until ordinary passes have room or every file was rewritten.
    func reclaim(in database: Database) {
        // The first pass copies no blobs. It applies the removals, which deletes the files that have nothing else.
        var (share, covered) = (0.0, 0.0)
        while true {
            database.collect(share: share)
            database.awaitCollection()
            covered += share
            let space = database.space
            let room = (DiskSpace.freeBytes(configuration.directory) ?? 0) - space.tableBytes
            guard covered < 1, space.garbageBytes > 1 << 20, database.backgroundErrorCount == 0,
                (1..<4 * Self.passByteCount).contains(room)
            else { return }
            let fitting = space.liveBytes < room ? 1 : Double(room / 2) / Double(space.blobBytes)
            share = min(fitting + 1 / Double(space.blobFileCount), 1)
        }
    }

    /// The garbage or the number of files, as a multiple of what is allowed.
    private func excess(of space: Database.Space) -> Double {
        max(
            Double(space.garbageBytes) / Double(max(space.liveBytes, configuration.garbageBytesAllowed)),
            Double(space.blobFileCount) / Double(configuration.smallFilesMax + space.blobBytes / (4 << 20)))
    }

    private mutating func hasOldFile() -> Bool {
        let now = time(nil)
        guard now - oldestFileTime >= configuration.fileSecondsMax else { return false }
        // If the directory can't be listed, the next commit tries again.
        guard let names = try? PosixFileSystem().contents(of: configuration.directory) else { return false }
        oldestFileTime = now
        var status = stat()
        for name in names where name.hasSuffix(".blob") {
            guard unsafe stat(configuration.directory + "/" + name, &status) == 0 else { continue }
            oldestFileTime = min(oldestFileTime, status.st_mtim.tv_sec)
        }
        return now - oldestFileTime >= configuration.fileSecondsMax
    }
}
