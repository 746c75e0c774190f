import Cryptography
import SigningSupport
import TestSupport
import Testing

/// The vectors of the standards that name them, and what must hold of any bytes.
@Suite("Cryptography")
struct CryptographyTests {
    private func hex(_ text: String) -> [UInt8] {
        let digits = text.compactMap(\.hexDigitValue)
        return stride(from: 0, to: digits.count, by: 2).map { UInt8(digits[$0] << 4 | digits[$0 + 1]) }
    }

    @Test(
        "SHA-256 (FIPS 180-4)",
        arguments: [
            ("", "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"),
            ("abc", "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"),
            (
                "abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq",
                "248d6a61d20638b8e5c026930c3e6039a33ce45964ff2167f6ecedd419db06c1"
            ),
        ])
    func sha256(text: String, digest: String) { #expect(SHA256.digest(of: text.utf8).bytes == hex(digest)) }

    @Test("A digest doesn't depend on how the bytes are divided, and more may follow")
    func parts() {
        var generator = SplitMix64(seed: 1)
        let text = (0..<1000).map { _ in UInt8(generator.below(256)) }
        for _ in 0..<50 {
            var hash = SHA256()
            var rest = text[...]
            while !rest.isEmpty {
                let count = min(Int(generator.below(200)), rest.count)
                // A collection without storage of its own, too.
                if generator.below(2) == 0 {
                    hash.update(rest.prefix(count))
                } else {
                    hash.update(rest.prefix(count).lazy.map { $0 })
                }
                rest = rest.dropFirst(count)
                #expect(hash.digest.bytes == SHA256.digest(of: text.prefix(text.count - rest.count)).bytes)
            }
        }
        #expect(SHA256.digest(of: text).bytes != SHA256.digest(of: text.dropLast()).bytes)
    }

    @Test(
        "HMAC-SHA256 (RFC 4231, cases 2 and 6)",
        arguments: [
            (
                Array("Jefe".utf8), "what do ya want for nothing?",
                "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843"
            ),
            (
                [UInt8](repeating: 0xAA, count: 131), "Test Using Larger Than Block-Size Key - Hash Key First",
                "60e431591ee0b67f0d8a26aacbf5b77f8e0bc6213728c5140546040f0ee37f54"
            ),
        ])
    func hmac(key: [UInt8], text: String, code: String) {
        #expect(HMAC.code(of: text.utf8, key: key).bytes == hex(code))
    }

    @Test("AES-256-GCM (test case 16 of its designers)")
    func sealing() throws {
        let key = try #require(SealingKey(hex("feffe9928665731c6d6a8f9467308308feffe9928665731c6d6a8f9467308308")))
        let nonce = hex("cafebabefacedbaddecaf888")
        let label = hex("feedfacedeadbeeffeedfacedeadbeefabaddad2")
        let text = hex(
            """
            d9313225f88406e5a55909c5aff5269a86a7a9531534f7da2e4c303d8a318a72
            1c3c0c95956809532fcf0e2449a6b525b16aedf5aa0de657ba637b39
            """)
        let sealed = hex(
            """
            522dc1f099567d07f47f37a32a84427d643a8cdcbfe5c0c97598a2bd2555d1aa
            8cb08e48590dbb3da7b08b1056828838c5f61e6393ba7a0abcc9f66276fc6ece0f4e1768cddf8853bb2d551b
            """)
        #expect(key.seal(text, nonce: nonce, label: label) == sealed)
        #expect(key.open(sealed[...], nonce: nonce, label: label) == text)
        #expect(key.open(key.seal([], nonce: nonce, label: [])[...], nonce: nonce, label: []) == [])
        // Whatever is changed is noticed.
        for place in sealed.indices {
            var changed = sealed
            changed[place] ^= 1
            #expect(key.open(changed[...], nonce: nonce, label: label) == nil)
        }
        #expect(key.open(sealed[...], nonce: nonce, label: label.dropLast()) == nil)
        #expect(key.open(sealed[...], nonce: nonce.reversed(), label: label) == nil)
        #expect(key.open(sealed.prefix(15), nonce: nonce, label: label) == nil)
        #expect(SealingKey([1, 2, 3]) == nil)
    }

    @Test("Ed25519 (RFC 8032, 7.1, test 2)")
    func ed25519() throws {
        let key = try #require(
            Ed25519Key(seed: hex("4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb")))
        #expect(key.publicKey == hex("3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c"))
        let signature = hex(
            """
            92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da
            085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00
            """)
        #expect(key.signature(of: [0x72]) == signature)
        #expect(Ed25519Key(seed: []) == nil)
    }

    /// The key and the token of RFC 7515, A.3.
    private static let x = "f83OJ3D2xF1Bg8vub9tLe1gHMzV76e8Tus9uPHvRVEU"
    private static let y = "x_FEzRu9m36HLN_tue659LNpXW6pCyStikYjKIWI5a0"
    private static let pem = """
        -----BEGIN PUBLIC KEY-----
        MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEf83OJ3D2xF1Bg8vub9tLe1gHMzV7
        6e8Tus9uPHvRVEXH8UTNG72bfocs3+257rn0s2ldbqkLJK2KRiMohYjlrQ==
        -----END PUBLIC KEY-----

        """
    private static let signed =
        "eyJhbGciOiJFUzI1NiJ9.eyJpc3MiOiJqb2UiLA0KICJleHAiOjEzMDA4MTkzODAsDQogImh0dHA6Ly9leGFtcGxlLmNvbS9pc19yb290Ijp0cnVlfQ"
    private static let signature =
        "DtEhU3ljbEg8L38VWAfUAqOyKAM6-Xx-F4GawxaepmXFCgfTjDxw5djxLa8ISlSApmWQxfKTUJqPP3-Kg6NU1Q"

    @Test("ES256 (RFC 7515, A.3), with the key as coordinates and as PEM")
    func es256() throws {
        let (x, y) = try (#require(bytes(ofBase64URL: Self.x)), #require(bytes(ofBase64URL: Self.y)))
        let signature = try #require(bytes(ofBase64URL: Self.signature))
        let windows = Self.pem.replacing("\n", with: "\r\n")
        for key in [P256PublicKey(x: x, y: y), P256PublicKey(pem: Self.pem), P256PublicKey(pem: windows)] {
            let key = try #require(key)
            #expect(key.verifies(signature, of: Array(Self.signed.utf8)))
            #expect(!key.verifies(signature, of: Array(Self.signed.utf8.dropLast())))
            #expect(!key.verifies(signature.reversed(), of: Array(Self.signed.utf8)))
            for count in [0, 1, 63] {
                #expect(!key.verifies(Array(signature.prefix(count)), of: Array(Self.signed.utf8)))
            }
            #expect(!key.verifies([UInt8](repeating: 0, count: 64), of: Array(Self.signed.utf8)))
        }
        #expect(P256PublicKey(x: x, y: x) == nil)
        #expect(P256PublicKey(x: Array(x.dropFirst()), y: y) == nil)
    }

    @Test("Signatures with short numbers are verified, too")
    func shortNumbers() throws {
        // One number in 128 begins with a zero byte.
        let key = P256PrivateKey()
        let publicKey = try #require(P256PublicKey(pem: key.publicPEM))
        var shortCount = 0
        for number in 0..<2000 where shortCount < 3 {
            let message = Array("\(number)".utf8)
            let signature = key.signature(of: message)
            if signature[0] == 0 || signature[32] == 0 { shortCount += 1 }
            #expect(publicKey.verifies(signature, of: message))
        }
        #expect(shortCount == 3)
    }

    @Test(
        "Other PEM files aren't keys for ES256",
        arguments: [
            "", "-----BEGIN PUBLIC KEY-----", pem.replacing("PUBLIC", with: "PRIVATE"),
            pem.replacing("KEY-----\nMF", with: "KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-256-CBC,00\n\nMF"),
            pem.replacing("MFkw", with: "MFkx"), pem.replacing("6e8T", with: "6e8U"),
            // Ed25519.
            """
            -----BEGIN PUBLIC KEY-----
            MCowBQYDK2VwAyEAPUAXw+hDiVqStwqnTRt+vJyYLM8uxJaMwM1V8Sr0Zgw=
            -----END PUBLIC KEY-----
            """,
        ])
    func otherFiles(pem: String) { #expect(P256PublicKey(pem: pem) == nil) }

    @Test("Base64url encodes any bytes, and decodes only what it would encode")
    func base64() {
        for count in 0..<40 {
            let content = (0..<count).map { UInt8(truncatingIfNeeded: $0 &* 37 &+ count) }
            #expect(bytes(ofBase64URL: base64URL(content)) == content)
        }
        #expect(base64URL(Array("light w".utf8)) == "bGlnaHQgdw")
        for wrong in ["A", "AB", "AA=", "A+/A", "bGlnaHQgdx"] { #expect(bytes(ofBase64URL: wrong) == nil, "\(wrong)") }
    }

    @Test("Base64url accepts only its alphabet, at every offset in a vector and in the rest")
    func base64Alphabet() {
        let alphabet = Set("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)
        for byte in 0...UInt8.max {
            for offset in 0..<28 {
                var text = [UInt8](repeating: UInt8(ascii: "q"), count: 28)
                text[offset] = byte
                let decoded: [UInt8]? = text.withUnsafeBytes { withBytes(ofBase64URL: $0) { Array($0) } }
                let encoded = decoded.map { Array(base64URL($0).utf8) }
                #expect(encoded == (alphabet.contains(byte) ? text : nil))
            }
        }
    }
}
