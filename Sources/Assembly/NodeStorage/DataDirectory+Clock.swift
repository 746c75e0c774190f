import Foundation

/// The guarded time when the node last ran, as stored in `clock.json`. All numbers are milliseconds.
package struct SavedClock: Codable, Sendable {
    package let time: Int64
    package let boot: String
    package let uptime: Int64
    /// How long an unconfirmed clock has gone without a correction, so that short runs add up.
    package let waited: Int64

    package init(time: Int64, boot: String, uptime: Int64, waited: Int64) {
        self.time = time
        self.boot = boot
        self.uptime = uptime
        self.waited = waited
    }
}

extension DataDirectory {
    private var clockPath: String { path + "/clock.json" }

    /// If the file is missing or damaged, the last change of the log or checkpoints. Nil for a new directory.
    package func savedClock() -> SavedClock? {
        if let text = try? Self.read(clockPath),
            let saved = try? JSONDecoder().decode(SavedClock.self, from: Data(text.utf8)),
            [saved.time, saved.uptime, saved.waited].allSatisfy({ (0..<1 << 50).contains($0) })
        {
            return saved
        }
        let files = [logPath, path + "/checkpoints"].flatMap { folder in
            ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).map { folder + "/" + $0 }
        }
        let seconds = files.compactMap { file -> Int? in
            var status = stat()
            return stat(file, &status) == 0 ? status.st_mtim.tv_sec : nil
        }
        return seconds.max().map { SavedClock(time: Int64($0) * 1000, boot: "", uptime: 0, waited: 0) }
    }

    package func save(_ clock: SavedClock) throws {
        try Self.write(Array(try JSONEncoder().encode(clock)), to: clockPath, mode: 0o644)
    }
}
