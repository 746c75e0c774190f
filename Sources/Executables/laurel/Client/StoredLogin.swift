import Foundation

/// The address and token that `laurel login` has verified, in a file that only its owner can read.
struct StoredLogin: Codable {
    /// The only address that the token is sent to.
    var address: String
    var token: String
    /// The absolute path of `--ca-file`.
    var authorities: String?

    /// Nil if the user has no home directory.
    static var path: String? {
        let environment = ProcessInfo.processInfo.environment
        let bases = [environment["XDG_CONFIG_HOME"], environment["HOME"].map { $0 + "/.config" }]
        return bases.compactMap(\.self).first { $0.hasPrefix("/") }.map { $0 + "/laurel/login.json" }
    }

    /// Nil if there is none that this user can read. `sudo` may keep another user's HOME.
    static func load() throws -> StoredLogin? {
        guard let path, let data = FileManager.default.contents(atPath: path) else { return nil }
        guard let login = try? JSONDecoder().decode(Self.self, from: data) else {
            throw Failure(.usage, "\(path) is damaged. Run laurel login again, or laurel logout.")
        }
        return login
    }

    /// Replaces the file atomically, and returns its path.
    func save() throws -> String {
        guard let path = Self.path else { throw Failure(.usage, "Set HOME or XDG_CONFIG_HOME to store the token.") }
        // If this fails, creating the file reports why.
        try? FileManager.default.createDirectory(
            at: URL(filePath: path).deletingLastPathComponent(), withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        let (bytes, draft) = (Array(try JSONEncoder().encode(self)), "\(path).\(UUID())")
        let descriptor = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw Self.failure("write", path) }
        defer {
            close(descriptor)
            unlink(draft)
        }
        guard write(descriptor, bytes, bytes.count) == bytes.count, fsync(descriptor) == 0, rename(draft, path) == 0
        else { throw Self.failure("write", path) }
        return path
    }

    /// Returns whether there was one.
    static func remove() throws -> Bool {
        guard let path else { return false }
        if unlink(path) == 0 { return true }
        guard errno == ENOENT else { throw failure("remove", path) }
        return false
    }

    private static func failure(_ action: String, _ path: String) -> Failure {
        Failure(.usage, "Can't \(action) \(path): \(String(cString: strerror(errno)))")
    }
}
