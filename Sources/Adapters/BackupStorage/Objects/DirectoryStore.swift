import Cryptography
import Glibc
import Leaderboards
import StoragePorts

/// Stores each object as a file below `root`, which the first write creates.
///
/// An object is written and synced under a hidden name, and then renamed.
struct DirectoryStore: ObjectStore {
    let root: String

    private static let temporaryPrefix = ".upload-"

    func put(_ key: String, _ bytes: [UInt8]) async throws { try await upload(key) { try await $0.write(bytes) } }

    func putIfAbsent(_ key: String, _ bytes: [UInt8]) async throws -> Bool {
        let file = try path(of: key)
        return try await offload { () throws -> Bool in
            let temporary = try Self.createTemporary(beside: file)
            defer { unlink(temporary) }
            try ObjectFiles.append(bytes, to: temporary)
            if link(temporary, file) != 0 {
                guard errno == EEXIST else { throw ObjectFiles.failure("create the hard link", file) }
                guard try ObjectFiles.read(file) == bytes else { return false }
            }
            try ObjectFiles.sync(ObjectFiles.parent(of: file))
            return true
        }
    }

    func beginUpload(_ key: String) async throws -> any ObjectUpload {
        let file = try path(of: key)
        let temporary = try await offload { try Self.createTemporary(beside: file) }
        return FileUpload(temporary: temporary, path: file)
    }

    func get(_ key: String, range: Range<Int>?) async throws -> [UInt8]? {
        let file = try path(of: key)
        return try await offload { try ObjectFiles.read(file, range: range) }
    }

    /// Returns everything in one page, because each further page would read and sort the directories again.
    func page(prefix: String, after start: String?) async throws -> ObjectPage {
        try await offload { () throws -> ObjectPage in
            let objects = try files(prefix: prefix, after: start ?? "") { !$0.hasPrefix(".") }
            return ObjectPage(objects: objects.sorted { $0.key < $1.key }, isTruncated: false)
        }
    }

    func directories(in prefix: String) async throws -> [String] {
        let directory = try path(of: prefix)
        return try await offload { () throws -> [String] in
            let names = try ObjectFiles.names(in: directory).filter { !$0.hasPrefix(".") }
            return try names.filter { try ObjectFiles.status(of: directory + $0)?.isDirectory == true }.sorted()
        }
    }

    func delete(_ key: String) async throws { try await offload { try removeFile(key) } }

    func abortUploads(in prefix: String) async throws {
        try await offload { () throws -> Void in
            let leftovers = try files(prefix: prefix, after: "") { $0.hasPrefix(Self.temporaryPrefix) }
            for file in leftovers { try removeFile(file.key) }
        }
    }

    private func path(of key: String) throws -> String {
        guard !key.split(separator: "/").contains(where: { $0 == ".." }) else {
            throw ObjectStoreError.refused("the key \(key) leads out of \(root)")
        }
        return "\(root)/\(key)"
    }

    private static func createTemporary(beside file: String) throws -> String {
        let temporary = "\(ObjectFiles.parent(of: file))/\(temporaryPrefix)\(randomBytes(12).hexadecimal)"
        try ObjectFiles.create(temporary)
        return temporary
    }

    private func files(prefix: String, after start: String, named isWanted: (String) -> Bool) throws -> [StoredObject] {
        var found: [StoredObject] = []
        var pending: [String] = [prefix.lastIndex(of: "/").map { String(prefix[...$0]) } ?? ""]
        while let directory = pending.popLast() {
            for name in try ObjectFiles.names(in: path(of: directory)) {
                let key = directory + name
                guard key.hasPrefix(prefix), key > start || start.hasPrefix(key),
                    let status = try ObjectFiles.status(of: "\(root)/\(key)")
                else { continue }
                if status.isDirectory {
                    if !name.hasPrefix(".") { pending.append(key + "/") }
                } else if key > start, isWanted(name) {
                    found.append(StoredObject(key: key, byteCount: status.byteCount))
                }
            }
        }
        return found
    }

    /// Also prunes the directories that become empty.
    private func removeFile(_ key: String) throws {
        let file = try path(of: key)
        guard unlink(file) == 0 || errno == ENOENT else { throw ObjectFiles.failure("delete", file) }
        var directory = ObjectFiles.parent(of: file)
        try ObjectFiles.sync(directory)
        while directory.count > root.count + 1, rmdir(directory) == 0 { directory = ObjectFiles.parent(of: directory) }
    }
}

private actor FileUpload: ObjectUpload {
    private let temporary: String
    private let path: String
    private var pending: [UInt8] = []

    init(temporary: String, path: String) {
        self.temporary = temporary
        self.path = path
    }

    func write(_ bytes: [UInt8]) async throws {
        pending += bytes
        guard pending.count >= 8 << 20 else { return }
        try await offload { [pending, temporary] in try ObjectFiles.append(pending, to: temporary) }
        pending = []
    }

    func finish() async throws {
        try await offload { [pending, temporary, path] () throws -> Void in
            try ObjectFiles.append(pending, to: temporary)
            guard rename(temporary, path) == 0 else { throw ObjectFiles.failure("create", path) }
            try ObjectFiles.sync(ObjectFiles.parent(of: path))
        }
    }

    func abort() async { _ = try? await offload { [temporary] in unlink(temporary) } }
}
