internal import CLibcrypto

/// SHA-256 of bytes that come in one or several parts.
package struct SHA256: Sendable {
    package static let byteCount = 32

    private var state = SHA256_CTX()

    package init() { unsafe SHA256_Init(&state) }

    package mutating func update(_ bytes: UnsafeRawBufferPointer) {
        unsafe SHA256_Update(&state, bytes.baseAddress, bytes.count)
    }

    package mutating func update(_ bytes: some Collection<UInt8>) {
        let isDone: Void? = bytes.withContiguousStorageIfAvailable { unsafe update(UnsafeRawBufferPointer($0)) }
        if isDone == nil { unsafe Array(bytes).withUnsafeBytes { unsafe update($0) } }
    }

    /// The digest of all bytes until now. More may follow.
    package var digest: Digest {
        var state = state
        var digest = Digest()
        unsafe withUnsafeMutableBytes(of: &digest) { bytes in
            _ = unsafe SHA256_Final(bytes.baseAddress!.assumingMemoryBound(to: UInt8.self), &state)
        }
        return digest
    }

    package static func digest(of bytes: UnsafeRawBufferPointer) -> Digest {
        var hash = SHA256()
        unsafe hash.update(bytes)
        return hash.digest
    }

    package static func digest(of bytes: some Collection<UInt8>) -> Digest {
        var hash = SHA256()
        hash.update(bytes)
        return hash.digest
    }

    /// 32 bytes. Comparing two takes the same time wherever they differ.
    package struct Digest: Hashable, Sendable {
        private var words: (UInt64, UInt64, UInt64, UInt64) = (0, 0, 0, 0)

        fileprivate init() {}

        /// Nil unless there are 32 bytes.
        package init?(bytes: UnsafeRawBufferPointer) {
            guard bytes.count == byteCount else { return nil }
            words = unsafe bytes.loadUnaligned(as: (UInt64, UInt64, UInt64, UInt64).self)
        }

        package var bytes: [UInt8] { unsafe withUnsafeBytes { unsafe Array($0) } }

        package func withUnsafeBytes<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
            unsafe Swift.withUnsafeBytes(of: words, body)
        }

        package static func == (one: Digest, other: Digest) -> Bool {
            let (a, b) = (one.words, other.words)
            return (a.0 ^ b.0) | (a.1 ^ b.1) | (a.2 ^ b.2) | (a.3 ^ b.3) == 0
        }

        /// Whether the digest has these bytes.
        package static func == (digest: Digest, bytes: [UInt8]) -> Bool {
            unsafe bytes.withUnsafeBytes { unsafe Digest(bytes: $0) } == digest
        }

        package func hash(into hasher: inout Hasher) { hasher.combine(words.0) }
    }
}
