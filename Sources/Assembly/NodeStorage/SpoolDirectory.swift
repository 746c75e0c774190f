package import EventHistories
import Foundation

/// A directory that is created with its first file.
private struct SpoolDirectory: SpoolStore {
    let path: String

    func numbers() throws -> [UInt64] {
        guard FileManager.default.fileExists(atPath: path) else { return [] }
        let names = try FileManager.default.contentsOfDirectory(atPath: path)
        // Left by an interrupted write.
        for name in names where name.hasSuffix(".new") { try FileManager.default.removeItem(atPath: "\(path)/\(name)") }
        return names.compactMap { UInt64($0) }
    }

    func read(_ number: UInt64) throws -> [UInt8] {
        [UInt8](try Data(contentsOf: URL(fileURLWithPath: "\(path)/\(number)")))
    }

    func write(_ bytes: [UInt8], as number: UInt64) throws {
        try DataDirectory.make(path)
        // On a full disk, a partial file would take the room that scores need.
        defer { unlink("\(path)/\(number).new") }
        try DataDirectory.write(bytes, to: "\(path)/\(number)", mode: 0o600)
    }

    func remove(_ number: UInt64) throws { try FileManager.default.removeItem(atPath: "\(path)/\(number)") }
}

extension DataDirectory {
    package var spool: any SpoolStore { SpoolDirectory(path: path + "/feed-spool") }
    package var feedBookmarks: any SpoolStore { SpoolDirectory(path: path + "/feed-bookmarks") }
}
