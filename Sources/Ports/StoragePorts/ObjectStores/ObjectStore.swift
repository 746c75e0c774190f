/// Named byte strings in a bucket or a directory.
///
/// A key is a path such as `a/b/c`. Its parts consist of ASCII letters, digits and `-_.=+:`, and don't begin with a dot.
/// No key may be the directory of another. An object appears whole or not at all, and is durable when the call returns.
///
/// Stores retry transient failures a few times. They throw `ObjectStoreError`, `CancellationError`, or the error of a
/// closure. No call blocks its thread on I/O.
package protocol ObjectStore: Sendable {
    /// Creates or replaces an object that fits in memory.
    func put(_ key: String, _ bytes: [UInt8]) async throws

    /// Creates a small object. Returns false, and changes nothing, if the key already has different content.
    func putIfAbsent(_ key: String, _ bytes: [UInt8]) async throws -> Bool

    /// Begins an object of any size. Prefer `upload(_:_:)`, which also ends it.
    func beginUpload(_ key: String) async throws -> any ObjectUpload

    /// Returns an object or a part of it, or nil if it doesn't exist.
    ///
    /// - Parameter range: must not be empty or begin after the object's end. It may extend past the end.
    func get(_ key: String, range: Range<Int>?) async throws -> [UInt8]?

    /// Returns the first objects whose keys begin with `prefix` and sort after `start`, in the order of their keys.
    func page(prefix: String, after start: String?) async throws -> ObjectPage

    /// Returns the sorted names of the directories directly in `prefix`, which is empty or ends with a slash.
    /// Some servers include directories whose objects were all deleted.
    func directories(in prefix: String) async throws -> [String]

    /// Does nothing if the object doesn't exist.
    func delete(_ key: String) async throws

    /// Frees the space of unfinished uploads in `prefix`, which is empty or ends with a slash. Running uploads fail.
    func abortUploads(in prefix: String) async throws
}

/// An object that is being written. Use it from one task at a time, and end it with `finish` or `abort`.
package protocol ObjectUpload: Sendable {
    func write(_ bytes: [UInt8]) async throws
    func finish() async throws
    /// Best effort: `ObjectStore.abortUploads` removes what remains.
    func abort() async
}

package struct StoredObject: Hashable, Sendable {
    package var key: String
    package var byteCount: Int

    package init(key: String, byteCount: Int) {
        self.key = key
        self.byteCount = byteCount
    }
}

package struct ObjectPage: Sendable {
    package var objects: [StoredObject]
    /// Whether more objects may follow. If so, `objects` isn't empty.
    package var isTruncated: Bool

    package init(objects: [StoredObject], isTruncated: Bool) {
        self.objects = objects
        self.isTruncated = isTruncated
    }
}

extension ObjectStore {
    /// Returns a whole object of at most 1 GiB, or nil if it doesn't exist.
    package func get(_ key: String) async throws -> [UInt8]? { try await get(key, range: nil) }

    /// Stores what `body` writes, unless it throws.
    package func upload(_ key: String, _ body: (any ObjectUpload) async throws -> Void) async throws {
        let upload = try await beginUpload(key)
        do {
            try await body(upload)
            try await upload.finish()
        } catch {
            await upload.abort()
            throw error
        }
    }

    /// Passes an object to `body` in parts of 8 MiB. Throws `ObjectStoreError.missing` if it doesn't exist.
    package func download(_ key: String, _ body: ([UInt8]) async throws -> Void) async throws {
        let partByteCount = 8 << 20
        var fetched = try await get(key, range: 0..<partByteCount)
        for offset in stride(from: partByteCount, to: Int.max, by: partByteCount) {
            guard let part = fetched else { throw ObjectStoreError.missing(key: key) }
            if part.isEmpty { return }
            if part.count < partByteCount { return try await body(part) }
            async let next = get(key, range: offset..<offset + partByteCount)
            try await body(part)
            fetched = try await next
        }
    }

    /// Returns the objects of all pages.
    package func list(prefix: String, after start: String? = nil) async throws -> [StoredObject] {
        var objects: [StoredObject] = []
        while true {
            let next = try await page(prefix: prefix, after: objects.last?.key ?? start)
            objects += next.objects
            if !next.isTruncated { return objects }
        }
    }
}
