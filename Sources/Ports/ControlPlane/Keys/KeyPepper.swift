internal import Cryptography

/// The service's secret for all digests, and the other values that it has had. Must be the same on all nodes.
///
/// The pepper protects two kinds of things. What is *signed*, such as a player's token, could be forged with a leaked
/// pepper, so only the current and the accepted values verify it. What is *stored*, such as a key's digest, can't be
/// computed again without its secret, and a leaked pepper adds nothing to the database. So retired values still find it.
package struct KeyPepper: Sendable {
    /// Initialized with the pepper once, to save work for each digest.
    private let begun: HMAC
    private var accepted: [KeyPepper] = []
    private var retired: [KeyPepper] = []

    package static let byteCount = 32
    /// An unknown key costs a digest for each.
    package static let retiredCountMax = 32

    /// Precondition: each has 32 cryptographically random bytes.
    ///
    /// - Parameters:
    ///   - accepted: what other nodes use during a rotation
    ///   - retired: newest first
    package init(bytes: [UInt8], accepted: [[UInt8]] = [], retired: [[UInt8]] = []) {
        precondition(bytes.count == Self.byteCount)
        begun = HMAC(key: bytes)
        self.accepted = accepted.map { KeyPepper(bytes: $0) }
        self.retired = retired.map { KeyPepper(bytes: $0) }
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

    /// The values other than the current one with which something may have been stored.
    package var others: [KeyPepper] { accepted + retired }

    /// The oldest value, for what must never change. A rotation lists the outgoing value as retired from its start.
    package var original: KeyPepper { retired.last ?? self }

    /// The keys that verify what was signed for a purpose. The first one signs.
    package func signingKeys(for purpose: String) -> [[UInt8]] {
        ([self] + accepted).map { $0.digest(of: purpose).bytes }
    }

    /// Every digest under which a text may be stored. The first is for storing it now.
    package func storedDigests(of text: String) -> [KeyDigest] { ([self] + others).map { $0.digest(of: text) } }
}

extension KeyPepper: CustomStringConvertible {
    /// Never the pepper itself, since descriptions end up in logs.
    package var description: String { "pepper" }
}
