/// HMAC-SHA256 (RFC 2104). A copy goes on from where the original was, so a key needs to be prepared only once.
package struct HMAC: Sendable {
    private var inner = SHA256()
    private var outer = SHA256()

    private static let blockByteCount = 64

    package init(key: some Collection<UInt8>) {
        var block = key.count > Self.blockByteCount ? SHA256.digest(of: key).bytes : Array(key)
        block += [UInt8](repeating: 0, count: Self.blockByteCount - block.count)
        inner.update(block.map { $0 ^ 0x36 })
        outer.update(block.map { $0 ^ 0x5C })
    }

    package mutating func update(_ bytes: UnsafeRawBufferPointer) { unsafe inner.update(bytes) }

    package mutating func update(_ bytes: some Collection<UInt8>) { inner.update(bytes) }

    /// The code of all bytes until now.
    package var code: MAC {
        var outer = outer
        unsafe inner.digest.withUnsafeBytes { unsafe outer.update($0) }
        return MAC(outer.digest)
    }

    /// The code of all bytes until now and these.
    package func code(appending bytes: UnsafeRawBufferPointer) -> MAC {
        var copy = self
        unsafe copy.update(bytes)
        return copy.code
    }

    package static func code(of bytes: some Collection<UInt8>, key: some Collection<UInt8>) -> MAC {
        var hmac = HMAC(key: key)
        hmac.update(bytes)
        return hmac.code
    }
}
