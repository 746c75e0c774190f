internal import Cryptography

/// Stored instead of a key: its HMAC-SHA256 with the server's pepper. So a stolen database alone isn't enough to test
/// guesses.
package struct KeyDigest: Hashable, Sendable {
    private let code: MAC

    init(_ code: MAC) { self.code = code }

    package init?(bytes: UnsafeRawBufferPointer) {
        guard let code = MAC(bytes: bytes) else { return nil }
        self.init(code)
    }

    package init?(bytes: [UInt8]) {
        guard let digest = bytes.withUnsafeBytes({ KeyDigest(bytes: $0) }) else { return nil }
        self = digest
    }

    /// From 64 hexadecimal digits.
    package init?(hexadecimal text: String) {
        guard let bytes = [UInt8](hexadecimal: text.utf8) else { return nil }
        self.init(bytes: bytes)
    }

    /// 32 of them.
    package var bytes: [UInt8] { code.bytes }
    package var hexadecimal: String { bytes.hexadecimal }

    package static func == (one: KeyDigest, other: KeyDigest) -> Bool { one.code.verifies(other.code) }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(code.withUnsafeBytes { $0.loadUnaligned(as: UInt64.self) })
    }
}
