internal import Cryptography

/// Stored instead of a key: its HMAC-SHA256 with the server's pepper. So a stolen database alone isn't enough to test
/// guesses.
package struct KeyDigest: Hashable, Sendable {
    /// 32 of them.
    package let bytes: [UInt8]

    package init?(bytes: [UInt8]) {
        guard bytes.count == SHA256.byteCount else { return nil }
        self.bytes = bytes
    }

    /// From 64 hexadecimal digits.
    package init?(hexadecimal text: String) {
        guard let bytes = [UInt8](hexadecimal: text.utf8) else { return nil }
        self.init(bytes: bytes)
    }

    package var hexadecimal: String { bytes.hexadecimal }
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
        // Such a key is no secret, and installed games must keep working if the pepper is lost.
        if key.utf8.starts(with: APIKey.publishablePrefix.utf8) {
            return KeyDigest(bytes: SHA256.digest(of: key.utf8).bytes)!
        }
        var code = begun
        code.update(key.utf8)
        return KeyDigest(bytes: code.code.bytes)!
    }
}

extension KeyPepper: CustomStringConvertible {
    /// Never the pepper itself, since descriptions end up in logs.
    package var description: String { "pepper" }
}
