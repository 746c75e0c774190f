import BackupStorage
import Foundation

/// Runs `body` with a private temporary directory for a download of an archive, which is decrypted there.
///
/// A run locks its directory, so the next one can tell and remove those of runs that were killed.
func withDownloadDirectory<Value>(_ body: (BackupDirectory) async throws -> Value) async throws -> Value {
    let (files, prefix) = (FileManager.default, "laurel-download-\(getuid())-")
    let parent = files.temporaryDirectory.path
    for name in try files.contentsOfDirectory(atPath: parent) where name.hasPrefix(prefix) {
        // An empty one may be about to be locked.
        guard files.fileExists(atPath: "\(parent)/\(name)/backup") else { continue }
        let other = open("\(parent)/\(name)", O_RDONLY | O_DIRECTORY | O_NOFOLLOW)
        guard other >= 0 else { continue }
        if flock(other, LOCK_EX | LOCK_NB) == 0 { try? files.removeItem(atPath: "\(parent)/\(name)") }
        close(other)
    }
    let folder = "\(parent)/\(prefix)\(UUID().uuidString)"
    let own: Int32 = mkdir(folder, 0o700) == 0 ? open(folder, O_RDONLY | O_DIRECTORY) : -1
    guard own >= 0 else { throw Failure(.refused, "\(folder) can't be created: \(String(cString: strerror(errno)))") }
    defer {
        try? files.removeItem(atPath: folder)
        close(own)
    }
    // On a file system without locks, other runs can't get one either, and leave the directory alone.
    _ = flock(own, LOCK_EX)
    return try await body(BackupDirectory(folder + "/backup"))
}
