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

    /// 32 bytes. It isn't `Equatable`: compare `bytes` if they are public, and use `MAC` otherwise.
    package struct Digest: Sendable {
        private var words: (UInt64, UInt64, UInt64, UInt64) = (0, 0, 0, 0)

        fileprivate init() {}

        /// Nil unless there are 32 bytes.
        init?(bytes: UnsafeRawBufferPointer) {
            guard bytes.count == byteCount else { return nil }
            words = unsafe bytes.loadUnaligned(as: (UInt64, UInt64, UInt64, UInt64).self)
        }

        package var bytes: [UInt8] { unsafe withUnsafeBytes { unsafe Array($0) } }

        package func withUnsafeBytes<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
            unsafe Swift.withUnsafeBytes(of: words, body)
        }
    }
}
