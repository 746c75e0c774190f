internal import Glibc
import StoragePorts

/// Checks for free disk space in advance, since RocksDB handles a full disk badly.
enum DiskSpace {
    /// Opening writes a manifest, options and the headings of RocksDB's log, about 100 KB. Debian's RocksDB aborts the
    /// process if it can't write the headings.
    static let neededToOpen = 1 << 20

    static func check(_ directory: String, needed: Int) throws(CheckpointStoreError) {
        guard let free = freeBytes(directory), free < needed else { return }
        throw .noSpace("\(directory): \(free) bytes are free, but \(needed) are needed")
    }

    /// Nil if the system doesn't report it. For a missing directory, that of its parent.
    static func freeBytes(_ directory: String) -> Int? {
        var status = statvfs()
        for path in [directory, parent(of: directory)] where unsafe statvfs(path, &status) == 0 {
            return Int(status.f_bavail) * Int(status.f_frsize)
        }
        return nil
    }

    private static func parent(of directory: String) -> String {
        directory.lastIndex(of: "/").map { String(directory[...$0]) } ?? "."
    }
}
