internal import CLibcrypto

/// A public key that verifies RSASSA-PKCS1-v1_5 signatures with SHA-256: `RS256` of RFC 7518.
package struct RSAPublicKey: Sendable {
    /// The RFC requires 2048 bits. The upper limits bound the cost of verifying with a key that a tenant chose.
    private static let modulusBits: ClosedRange<Int32> = 2048...4096
    private static let exponentBits: ClosedRange<Int32> = 2...33

    private let verifier: SignatureVerifier

    /// Nil unless the text has a PEM block `PUBLIC KEY` with such a key.
    package init?(pem: String) {
        guard let encoded = PEMBlock.content(of: pem, named: "PUBLIC KEY") else { return nil }
        self.init(encoded: encoded)
    }

    /// Takes big-endian numbers, as in a JWK.
    package init?(modulus: [UInt8], exponent: [UInt8]) {
        guard modulus.count + exponent.count <= 1024 else { return nil }
        let rsaEncryption: [UInt8] = [
            0x30, 0x0D, 0x06, 0x09, 0x2A, 0x86, 0x48, 0x86, 0xF7, 0x0D, 0x01, 0x01, 0x01, 0x05, 0x00,
        ]
        let numbers = DER.sequence(DER.integer(modulus) + DER.integer(exponent))
        self.init(encoded: DER.sequence(rsaEncryption + DER.bitString(numbers)))
    }

    private init?(encoded: [UInt8]) {
        let parsed = unsafe encoded.withUnsafeBufferPointer { bytes in
            var next = bytes.baseAddress
            return unsafe d2i_PUBKEY(nil, &next, bytes.count)
        }
        guard let handle = unsafe KeyHandle(parsed) else { return nil }
        let isAccepted: Bool? = unsafe handle.withContext { key, _ in
            guard unsafe EVP_PKEY_get_base_id(key) == NID_rsaEncryption else { return nil }
            let modulus = unsafe EVP_PKEY_get_bits(key)
            let exponent = unsafe BN_num_bits(RSA_get0_e(EVP_PKEY_get0_RSA(key)))
            return Self.modulusBits.contains(modulus) && Self.exponentBits.contains(exponent)
        }
        guard isAccepted == true, let verifier = SignatureVerifier(handle) else { return nil }
        self.verifier = verifier
    }

    package func verifies(_ signature: [UInt8], of message: [UInt8]) -> Bool {
        verifier.verifies(signature, of: message)
    }
}
