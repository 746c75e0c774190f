import Foundation
package import LocalStorage
import NodeRuntime

/// Keeps a `DiskReserve` as the file `reserve` in the data directory. The file has allocated blocks and no content.
package struct ReserveFile: ReservableDisk {
    private let directory: String
    private let checkpoints: RocksDBCheckpointStore

    package init(in directory: String, checkpoints: RocksDBCheckpointStore) {
        self.directory = directory
        self.checkpoints = checkpoints
    }

    private static let name = "/reserve"

    /// Gives up to half of the reserve to a node that starts on a full disk. Returns whether it released any.
    package static func makeRoomForStart(in directory: String) -> Bool {
        let (step, held) = (2 << 20, byteCount(in: directory))
        // In steps, since freed blocks first make up for those that the file system keeps for root.
        for size in stride(from: held - step, through: held / 2, by: -step) {
            if space(in: directory)?.free ?? .max >= 8 << 20 { break }
            resize(to: size, in: directory)
        }
        return byteCount(in: directory) < held
    }

    package var space: (free: Int, total: Int)? { Self.space(in: directory) }

    private static func space(in directory: String) -> (free: Int, total: Int)? {
        var status = statvfs()
        guard statvfs(directory, &status) == 0 else { return nil }
        return (Int(clamping: status.f_bavail &* status.f_frsize), Int(clamping: status.f_blocks &* status.f_frsize))
    }

    package var reservedBytes: Int { Self.byteCount(in: directory) }

    package static func byteCount(in directory: String) -> Int {
        var status = stat()
        return stat(directory + name, &status) == 0 ? status.st_size : 0
    }

    /// Zero if the log can't be listed, which only makes the reserve smaller.
    package var segmentCount: Int {
        (try? FileManager.default.contentsOfDirectory(atPath: directory + "/log"))?.count { $0.hasSuffix(".log") } ?? 0
    }

    package func reserve(_ byteCount: Int) { Self.resize(to: byteCount, in: directory) }

    private static func resize(to byteCount: Int, in directory: String) {
        let held = Self.byteCount(in: directory)
        guard byteCount != held else { return }
        let file = open(directory + Self.name, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard file >= 0 else { return }
        defer { close(file) }
        if byteCount < held || posix_fallocate(file, 0, byteCount) != 0 { _ = ftruncate(file, min(byteCount, held)) }
        // A file system may reuse freed blocks only after its next commit.
        _ = fsync(file)
    }

    package func useWorkingSpace(_ isAllowed: Bool) { checkpoints.useWorkingSpace(isAllowed) }

    package func compactCheckpoints() throws { try checkpoints.compact() }
}
