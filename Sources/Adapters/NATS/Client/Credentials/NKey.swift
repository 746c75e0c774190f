internal import Cryptography

/// An Ed25519 key that signs a server's challenge, written as an nkey seed (`SU…`).
///
/// A seed is the base32 form of two type bytes, 32 bytes of the key, and a CRC16 of both, little-endian:
///
///     byte 0   S (18 << 3), and the upper 3 bits of the kind
///     byte 1   the lower 5 bits of the kind, << 3
///     2 ..< 34 the seed
///     34       CRC16 (XMODEM)
package struct NKey: Sendable {
    /// The type of users' keys, the only ones that can connect.
    private static let user: UInt8 = 20 << 3
    private static let seed: UInt8 = 18 << 3

    private let key: Ed25519Key

    /// Errors never contain the seed.
    package init(seed text: some StringProtocol) throws(CredentialsError) {
        // Encoding it again detects changes in the unused bits of the last character.
        guard let bytes = Base32.decode(text), bytes.count == 36, Base32.encode(bytes) == text else {
            throw CredentialsError("isn't an nkey seed")
        }
        let stored = UInt16(bytes[34]) | UInt16(bytes[35]) << 8
        guard CRC16.checksum(bytes[..<34]) == stored else {
            throw CredentialsError("is an nkey seed with a wrong checksum")
        }
        guard bytes[0] & 0xF8 == Self.seed else { throw CredentialsError("is an nkey, but not a seed") }
        guard (bytes[0] & 7) << 5 | bytes[1] >> 3 == Self.user else {
            throw CredentialsError("is an nkey seed, but not a user's")
        }
        guard let key = Ed25519Key(seed: Array(bytes[2..<34])) else {
            throw CredentialsError("isn't an nkey seed")
        }
        self.key = key
    }

    /// The public key, `U…`, which the server knows.
    package var publicKey: String {
        var bytes = [Self.user] + key.publicKey
        let checksum = CRC16.checksum(bytes[...])
        bytes += [UInt8(truncatingIfNeeded: checksum), UInt8(checksum >> 8)]
        return Base32.encode(bytes)
    }

    /// The signature of a challenge, in base64url without padding.
    func sign(_ nonce: String) throws(CredentialsError) -> String {
        guard let signature = key.signature(of: Array(nonce.utf8)) else { throw CredentialsError("can't sign") }
        return base64URL(signature)
    }
}

extension NKey: CustomStringConvertible, CustomReflectable {
    /// The public key only, since descriptions end up in logs.
    package var description: String { publicKey }
    package var customMirror: Mirror { Mirror(self, children: ["publicKey": publicKey]) }
}

/// CRC-16/XMODEM: polynomial 0x1021, initial value 0.
enum CRC16 {
    static func checksum(_ bytes: ArraySlice<UInt8>) -> UInt16 {
        bytes.reduce(0) { checksum, byte in
            var checksum = checksum ^ UInt16(byte) << 8
            for _ in 0..<8 { checksum = checksum & 0x8000 == 0 ? checksum << 1 : checksum << 1 ^ 0x1021 }
            return checksum
        }
    }
}

/// What is wrong with a credential, without quoting it.
package struct CredentialsError: Error, Hashable, CustomStringConvertible {
    package let description: String

    init(_ problem: String) { description = "the credential \(problem)" }
}
