internal import CLibcrypto

/// A message authentication code of 32 bytes, and the only place where secrets are compared.
///
/// It isn't `Equatable`, so that `==` doesn't compile. libcrypto compares, because an optimizer may turn a hand-written
/// loop into one whose duration reveals how much of a guess was right.
package struct MAC: Sendable {
    private let digest: SHA256.Digest

    package init(_ digest: SHA256.Digest) { self.digest = digest }

    /// Nil unless there are 32 bytes.
    package init?(bytes: UnsafeRawBufferPointer) {
        guard let digest = unsafe SHA256.Digest(bytes: bytes) else { return nil }
        self.digest = digest
    }

    /// For sending the code, or deriving a key from it. Never compare them.
    package var bytes: [UInt8] { digest.bytes }

    package func withUnsafeBytes<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
        unsafe digest.withUnsafeBytes(body)
    }

    /// Whether a client sent exactly this code.
    package func verifies(_ sent: UnsafeRawBufferPointer) -> Bool {
        unsafe withUnsafeBytes { unsafe Self.secret($0, matches: sent) }
    }

    package func verifies(_ sent: [UInt8]) -> Bool { unsafe sent.withUnsafeBytes { unsafe verifies($0) } }

    package func verifies(_ sent: MAC) -> Bool { unsafe sent.withUnsafeBytes { unsafe verifies($0) } }
}

extension MAC {
    /// Compares a secret that a client sends as it is, such as a token. The duration reveals only its length.
    package static func secret(_ secret: UnsafeRawBufferPointer, matches sent: UnsafeRawBufferPointer) -> Bool {
        guard secret.count == sent.count else { return false }
        return unsafe CRYPTO_memcmp(secret.baseAddress, sent.baseAddress, secret.count) == 0
    }

    /// Compares bytes, unlike `==`, for which different spellings of a character are equal.
    package static func secret(_ secret: String, matches sent: String) -> Bool {
        var (secret, sent) = (secret, sent)
        return secret.withUTF8 { own in
            sent.withUTF8 { unsafe Self.secret(UnsafeRawBufferPointer(own), matches: UnsafeRawBufferPointer($0)) }
        }
    }
}
