import StoragePorts

/// Encrypts the objects of another store. Without a cipher it passes them through, and refuses encrypted ones.
struct EncryptingStore: ObjectStore {
    let base: any ObjectStore
    let cipher: ObjectCipher?

    func put(_ key: String, _ bytes: [UInt8]) async throws {
        try await base.put(key, seal(key, bytes))
    }

    func putIfAbsent(_ key: String, _ bytes: [UInt8]) async throws -> Bool {
        if try await base.putIfAbsent(key, seal(key, bytes)) { return true }
        // Equal content has different ciphertexts.
        return try await get(key) == bytes
    }

    func beginUpload(_ key: String) async throws -> any ObjectUpload {
        let upload = try await base.beginUpload(key)
        guard let cipher else { return upload }
        return EncryptingUpload(base: upload, cipher: cipher, name: key)
    }

    func get(_ key: String, range: Range<Int>?) async throws -> [UInt8]? {
        let start = range?.lowerBound ?? 0
        guard let cipher else {
            let bytes = try await base.get(key, range: range)
            if start == 0, let bytes, bytes.starts(with: ObjectCipher.magic) {
                throw ObjectStoreError.refused("\(key) is encrypted; set backup-key (LAUREL_BACKUP_KEY)")
            }
            return bytes
        }
        let (first, skipped) = start.quotientAndRemainder(dividingBy: ObjectCipher.chunkByteCount)
        let stored = range.map { range -> Range<Int> in
            let end = (min(range.upperBound, Int.max / 2) - 1) / ObjectCipher.chunkByteCount + 1
            return (first * ObjectCipher.storedChunkByteCount)..<(end * ObjectCipher.storedChunkByteCount)
        }
        guard let sealed = try await base.get(key, range: stored) else { return nil }
        return try await offload { () throws -> [UInt8] in
            let bytes = try cipher.open(sealed, name: key, firstChunk: first, isLast: sealed.count != stored?.count)
            return Array(bytes.dropFirst(skipped).prefix(range?.count ?? bytes.count))
        }
    }

    func page(prefix: String, after start: String?) async throws -> ObjectPage {
        var page = try await base.page(prefix: prefix, after: start)
        if cipher == nil { return page }
        page.objects = page.objects.map {
            StoredObject(key: $0.key, byteCount: ObjectCipher.plainByteCount(stored: $0.byteCount))
        }
        return page
    }

    func directories(in prefix: String) async throws -> [String] { try await base.directories(in: prefix) }

    func delete(_ key: String) async throws { try await base.delete(key) }

    func abortUploads(in prefix: String) async throws { try await base.abortUploads(in: prefix) }

    private func seal(_ key: String, _ bytes: [UInt8]) async throws -> [UInt8] {
        guard let cipher else { return bytes }
        return try await offload {
            cipher.seal(bytes, name: key, salt: randomBytes(ObjectCipher.saltByteCount), firstChunk: 0, isLast: true)
        }
    }
}

private actor EncryptingUpload: ObjectUpload {
    private let base: any ObjectUpload
    private let cipher: ObjectCipher
    private let name: String
    private let salt = randomBytes(ObjectCipher.saltByteCount)
    private var pending: [UInt8] = []
    private var nextChunk = 0

    init(base: any ObjectUpload, cipher: ObjectCipher, name: String) {
        self.base = base
        self.cipher = cipher
        self.name = name
    }

    func write(_ bytes: [UInt8]) async throws {
        pending += bytes
        if pending.count >= ObjectCipher.chunkByteCount { try await flush(isLast: false) }
    }

    func finish() async throws {
        try await flush(isLast: true)
        try await base.finish()
    }

    func abort() async { await base.abort() }

    private func flush(isLast: Bool) async throws {
        let (count, rest) = pending.count.quotientAndRemainder(dividingBy: ObjectCipher.chunkByteCount)
        let bytes = isLast ? pending : Array(pending.dropLast(rest))
        let first = nextChunk
        pending = Array(pending[bytes.count...])
        nextChunk += isLast ? count + 1 : count
        let sealed = try await offload { [cipher, name, salt] in
            cipher.seal(bytes, name: name, salt: salt, firstChunk: first, isLast: isLast)
        }
        try await base.write(sealed)
    }
}
