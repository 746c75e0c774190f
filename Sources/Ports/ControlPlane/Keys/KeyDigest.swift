internal import Cryptography

/// Stored instead of a key: its HMAC-SHA256 with the server's pepper. So a stolen database alone isn't enough to test
/// guesses.
package struct KeyDigest: Hashable, Sendable {
    private let code: MAC

    fileprivate init(_ code: MAC) { self.code = code }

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

/// The service's secret for all digests. Must be the same on all nodes of a cluster.
package struct KeyPepper: Sendable {
    /// Initialized with the pepper once, to save work for each digest.
    private let begun: HMAC

    package static let byteCount = 32

    /// Precondition: 32 cryptographically random bytes.
    package init(bytes: [UInt8]) {
        precondition(bytes.count == Self.byteCount)
        begun = HMAC(key: bytes)
    }

    /// The digest of any text that a client sent. Look-ups needn't take constant time, since without the pepper an
    /// attacker can't choose digests.
    package func digest(of key: some StringProtocol) -> KeyDigest {
        var key = String(key)
        return key.withUTF8 { digest(of: UnsafeRawBufferPointer($0)) }
    }

    package func digest(of key: UnsafeRawBufferPointer) -> KeyDigest {
        // Such a key is no secret, and installed games must keep working if the pepper is lost.
        if key.starts(with: APIKey.publishablePrefix.utf8) { return KeyDigest(MAC(SHA256.digest(of: key))) }
        return KeyDigest(begun.code(appending: key))
    }
}

extension KeyPepper: CustomStringConvertible {
    /// Never the pepper itself, since descriptions end up in logs.
    package var description: String { "pepper" }
}
