import Foundation

/// Named texts. `write` replaces one as a whole, and returns when it is stored.
public protocol QueueStore: Sendable {
    func names() throws -> [String]
    func read(_ name: String) throws -> String?
    func write(_ name: String, _ text: String) throws
    func remove(_ name: String) throws
}

/// One player's records as files in a directory, which is created if need be. On Apple's systems, put it in
/// `URL.applicationSupportDirectory`.
public struct DirectoryStore: QueueStore {
    private let directory: URL

    public init(_ directory: URL) throws {
        self.directory = directory.absoluteURL
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    }

    public func names() throws -> [String] { try FileManager.default.contentsOfDirectory(atPath: directory.path) }

    public func read(_ name: String) throws -> String? {
        do {
            return String(decoding: try Data(contentsOf: directory.appending(path: name)), as: UTF8.self)
        } catch CocoaError.fileReadNoSuchFile {
            return nil
        }
    }

    public func write(_ name: String, _ text: String) throws {
        let draft = directory.appending(path: ".\(randomKey())")
        let file = creat(draft.path, name == Account.recordName ? 0o600 : 0o666)
        try check(file)
        close(file)
        try Data(text.utf8).write(to: draft)
        try sync(draft)
        try check(rename(draft.path, directory.appending(path: name).path))
        try sync(directory)
    }

    public func remove(_ name: String) throws {
        do { try FileManager.default.removeItem(at: directory.appending(path: name)) } catch CocoaError.fileNoSuchFile {
        }
    }

    private func sync(_ url: URL) throws {
        let file = open(url.path, O_RDONLY)
        try check(file)
        defer { close(file) }
        try check(fsync(file))
    }

    private func check(_ result: Int32) throws {
        if result < 0 { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
    }
}
