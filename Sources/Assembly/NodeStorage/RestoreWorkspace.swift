import Foundation
package import NodeSettings

/// Where a restore builds a data directory: `.restoring` inside an existing target, which may be a mount point, and
/// otherwise `TARGET.restoring`.
///
///     backup/   fetched from an archive
///     data/     the future data directory
///     journal   identifies a restore that may have written to a database or log outside of `data`
///     moving    the names that are being moved into the target
///
/// Invariant: the target has `node.yaml` only when it is complete.
package final class RestoreWorkspace: Sendable {
    package let target: String
    package let path: String
    private let isInside: Bool
    private let lock: Int32

    private static let name = ".restoring"
    private static let identityName = "node.yaml"
    /// What a directory may contain and still count as empty.
    private static let tolerated = [name, "lost+found", "pepper", "admin.key", "operator.key", RestoreTicket.name]

    package init(target: String) throws {
        let files = FileManager.default
        let isInside = files.fileExists(atPath: target)
        let path = target + (isInside ? "/" : "") + Self.name
        let moved = try DataDirectory.read(path + "/moving")?.split(separator: "\n").map(String.init) ?? []
        if isInside {
            let allowed = Self.tolerated.flatMap { [$0, $0 + ".new"] } + moved
            if let other = try Self.names(in: target).first(where: { !allowed.contains($0) }) {
                throw StartError("\(target) is not empty: it has '\(other)', and a restore overwrites nothing")
            }
        }
        try DataDirectory.create(path)
        self.target = target
        self.path = path
        self.isInside = isInside
        lock = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        if flock(lock, LOCK_EX | LOCK_NB) != 0, errno == EWOULDBLOCK {
            throw StartError("another restore is writing to \(target)")
        }
        for name in moved { try Self.remove(target + "/" + name) }
        try Self.remove(path + "/moving")
    }

    deinit { close(lock) }

    package var backupPath: String { path + "/backup" }
    private var dataPath: String { path + "/data" }
    private var journalPath: String { path + "/journal" }

    /// Whether an earlier attempt at the same restore may have written to the databases or the shared log.
    package func resumes(_ restore: String) throws -> Bool {
        try DataDirectory.exists(at: dataPath) && DataDirectory.read(journalPath) == restore
    }

    package func noteOutsideWrites(of restore: String) throws {
        try DataDirectory.write(restore, to: journalPath, mode: 0o600)
    }

    /// A resumed restore keeps the node's number, which is in what it has written outside.
    package func makeDirectory(_ settings: Settings, isResuming: Bool) throws -> DataDirectory {
        if isResuming {
            for name in try contents() { try Self.remove(dataPath + "/" + name) }
        } else {
            try Self.remove(journalPath)
            try Self.remove(dataPath)
        }
        var own = settings
        own.dataDirectory = dataPath
        return try DataDirectory(own)
    }

    /// A further directory that is removed with the workspace.
    package func makeScratchDirectory(_ settings: Settings) throws -> DataDirectory {
        var own = settings
        own.dataDirectory = path + "/scratch"
        try Self.remove(own.dataDirectory)
        return try DataDirectory(own)
    }

    /// Moves the directory into place. Its log, stores and databases must be closed.
    package func publish(_ directory: DataDirectory) throws {
        if isInside {
            let names = try contents()
            try DataDirectory.write(names.joined(separator: "\n"), to: path + "/moving", mode: 0o600)
            for name in names + [Self.identityName] {
                guard rename(dataPath + "/" + name, target + "/" + name) == 0 else {
                    throw StartError("\(name) can't be moved into \(target): \(String(cString: strerror(errno)))")
                }
                DataDirectory.sync(target)
            }
        } else {
            try directory.move(to: target)
        }
        try Self.remove(path)
    }

    /// Removes what a failed or dry run leaves, unless the next attempt needs it.
    package func discard() {
        if [journalPath, path + "/moving"].contains(where: { FileManager.default.fileExists(atPath: $0) }) { return }
        // The next attempt removes what is left.
        try? Self.remove(path)
    }

    /// For a starting node: refuses an unfinished restore, and removes the remains of a finished one.
    package static func requireFinished(in target: String) throws {
        let path = target + "/" + name
        guard FileManager.default.fileExists(atPath: path) else { return }
        guard DataDirectory.exists(at: target) else {
            throw StartError("\(target) has an unfinished restore: run it again, or empty the directory")
        }
        try remove(path)
    }

    private func contents() throws -> [String] { try Self.names(in: dataPath).filter { $0 != Self.identityName } }

    private static func names(in path: String) throws -> [String] {
        do { return try FileManager.default.contentsOfDirectory(atPath: path).sorted() } catch {
            throw StartError("\(path) can't be listed: \(error.localizedDescription)")
        }
    }

    fileprivate static func remove(_ path: String) throws {
        guard FileManager.default.fileExists(atPath: path) else { return }
        do { try FileManager.default.removeItem(atPath: path) } catch {
            throw StartError("\(path) can't be removed: \(error.localizedDescription)")
        }
    }
}

/// The name under which a data directory claims a cluster's restore. It survives a restart, unlike a container's host name.
package struct RestoreTicket: Sendable {
    fileprivate static let name = "restore.claim"

    package let holder: String
    private let path: String

    package static func exists(in directory: String) -> Bool {
        FileManager.default.fileExists(atPath: directory + "/" + name)
    }

    /// Reads the ticket, or creates it.
    package init(_ settings: Settings) throws {
        path = settings.dataDirectory + "/" + Self.name
        let known = try DataDirectory.read(path)
        holder = known ?? "\(settings.nodeName) (\(String(UInt64.random(in: 0 ... .max), radix: 16)))"
        if known == nil { try DataDirectory.write(holder, to: path, mode: 0o600) }
    }

    package func remove() throws { try RestoreWorkspace.remove(path) }
}
