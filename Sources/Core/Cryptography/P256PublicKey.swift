internal import CLibcrypto

/// A public key that verifies signatures of ECDSA on the curve P-256 with SHA-256: `ES256` of RFC 7518.
package struct P256PublicKey: Sendable {
    /// In bytes, of each coordinate and of each half of a signature.
    private static let numberByteCount = 32
    /// The bytes before the coordinates in every key of this kind (RFC 5480): the algorithm, the curve, and that no
    /// coordinate is left out.
    private static let prefix: [UInt8] = [
        0x30, 0x59, 0x30, 0x13, 0x06, 0x07, 0x2A, 0x86, 0x48, 0xCE, 0x3D, 0x02, 0x01, 0x06, 0x08, 0x2A, 0x86, 0x48,
        0xCE, 0x3D, 0x03, 0x01, 0x07, 0x03, 0x42, 0x00, 0x04,
    ]

    private let verifier: SignatureVerifier

    /// Nil unless the text has a PEM block `PUBLIC KEY` with such a key.
    package init?(pem: String) {
        guard let bytes = PEMBlock.content(of: pem, named: "PUBLIC KEY") else { return nil }
        self.init(encoded: bytes)
    }

    /// Nil unless both coordinates have 32 bytes and belong to a point of the curve.
    package init?(x: [UInt8], y: [UInt8]) {
        guard x.count == Self.numberByteCount, y.count == Self.numberByteCount else { return nil }
        self.init(encoded: Self.prefix + x + y)
    }

    private init?(encoded: [UInt8]) {
        guard encoded.count == Self.prefix.count + 2 * Self.numberByteCount, encoded.starts(with: Self.prefix) else {
            return nil
        }
        let key = unsafe encoded.withUnsafeBufferPointer { bytes in
            var next = bytes.baseAddress
            return unsafe d2i_PUBKEY(nil, &next, bytes.count)
        }
        guard let handle = unsafe KeyHandle(key), let verifier = SignatureVerifier(handle) else { return nil }
        self.verifier = verifier
    }

    /// - Parameter signature: two numbers of 32 bytes, as in a JWT (RFC 7518, 3.4)
    package func verifies(_ signature: [UInt8], of message: [UInt8]) -> Bool {
        guard signature.count == 2 * Self.numberByteCount else { return false }
        let numbers =
            DER.integer(signature.prefix(Self.numberByteCount)) + DER.integer(signature.suffix(Self.numberByteCount))
        return verifier.verifies(DER.sequence(numbers), of: message)
    }
}
