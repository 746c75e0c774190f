internal import Cryptography
internal import Leaderboards

/// The running fingerprint of a shard's log: the first 16 bytes of SHA-256 over the hash before and the record.
///
/// Two logs that agree on the chain hash of record *n* agree on every record up to *n*.
package struct ChainHash: Hashable, Sendable, CustomStringConvertible {
    package static let byteCount = 16
    /// Before the first record.
    package static let zero = ChainHash(low: 0, high: 0)

    package let low: UInt64
    package let high: UInt64

    package init(low: UInt64, high: UInt64) {
        self.low = low
        self.high = high
    }

    package func extended(by record: UnsafeRawBufferPointer) -> ChainHash {
        var hasher = SHA256()
        withUnsafeBytes(of: (low.littleEndian, high.littleEndian)) { hasher.update($0) }
        hasher.update(record)
        return ChainHash(hasher.digest)
    }

    /// The first 16 bytes of the SHA-256 of some bytes.
    package static func digest(of bytes: UnsafeRawBufferPointer) -> ChainHash { ChainHash(SHA256.digest(of: bytes)) }

    private init(_ digest: SHA256.Digest) {
        self = digest.withUnsafeBytes { bytes in
            ChainHash(
                low: UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: 0, as: UInt64.self)),
                high: UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: 8, as: UInt64.self)))
        }
    }

    package var description: String {
        zeroPadded(high.byteSwapped, 16, radix: 16) + zeroPadded(low.byteSwapped, 16, radix: 16)
    }
}
