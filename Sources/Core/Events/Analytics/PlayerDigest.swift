import Cryptography

/// Identifies a player of a project by 96 bits of SHA-256, so that all rows are equally small and none has a name.
///
/// It is stored as 16 characters of base64url. Two words hold them here, and compare as the text does.
package struct PlayerDigest: Hashable, Comparable, Sendable {
    package static let bucketCount = 16
    private static let length = 16
    private static let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)
    private static let buckets = (0...UInt8.max).map { letter in min(alphabet.count { $0 < letter }, 63) / 4 }

    private(set) var high: UInt64 = 0
    private var low: UInt64 = 0

    private init() {}

    package init(text: String) { for letter in text.utf8 { append(letter) } }

    /// Nil unless the text has the length of a digest.
    package init?(letters: UnsafeRawBufferPointer) {
        guard letters.count == Self.length else { return nil }
        high = letters.loadUnaligned(as: UInt64.self).bigEndian
        low = letters.loadUnaligned(fromByteOffset: 8, as: UInt64.self).bigEndian
    }

    package init(of user: [UInt8], in project: String) { self.init(of: user, after: Self.prefix(for: project)) }

    init(of user: [UInt8], after prefix: SHA256) {
        var hash = prefix
        user.withUnsafeBytes { hash.update($0) }
        self = hash.digest.withUnsafeBytes { bytes in
            var digest = PlayerDigest()
            let alphabet = Self.alphabet
            for group in 0..<4 {
                let bits = Int(bytes.loadUnaligned(fromByteOffset: 3 * group, as: UInt32.self).bigEndian)
                for place in 0..<4 { digest.append(alphabet[(bits >> (26 - 6 * place)) & 63]) }
            }
            return digest
        }
    }

    /// The part of the hash that all players of a project share. No project has a zero byte in its id.
    static func prefix(for project: String) -> SHA256 {
        var hash = SHA256()
        (Array(project.utf8) + [0]).withUnsafeBytes { hash.update($0) }
        return hash
    }

    private mutating func append(_ letter: UInt8) { (high, low) = (high << 8 | low >> 56, low << 8 | UInt64(letter)) }

    package var text: String { withText { String(decoding: $0, as: UTF8.self) } }

    package func withText<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
        withUnsafeBytes(of: (high.bigEndian, low.bigEndian), body)
    }

    /// One word is as good as two, and cheaper.
    package func hash(into hasher: inout Hasher) { hasher.combine(low) }

    /// Which of 16 equal ranges of the sort order contains the digest. The number is stored.
    package var bucket: Int { Self.buckets[Int(high >> 56)] }

    /// The texts of several digests, without separators.
    package static func joined(_ digests: ArraySlice<PlayerDigest>) -> String {
        digests.map { ($0.high.bigEndian, $0.low.bigEndian) }.withUnsafeBytes { String(decoding: $0, as: UTF8.self) }
    }

    /// The reverse of `joined`.
    package static func split(_ text: String) -> [PlayerDigest] {
        Array(text.utf8).withUnsafeBytes { letters in
            stride(from: length, through: letters.count, by: length).compactMap {
                PlayerDigest(letters: UnsafeRawBufferPointer(rebasing: letters[$0 - length..<$0]))
            }
        }
    }

    package static func < (left: PlayerDigest, right: PlayerDigest) -> Bool {
        (left.high, left.low) < (right.high, right.low)
    }
}
