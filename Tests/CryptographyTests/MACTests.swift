import Cryptography
import Testing

@Suite("Comparing secrets")
struct MACTests {
    private let code = HMAC.code(of: "a message".utf8, key: "a key".utf8)

    @Test("A code verifies no bytes that differ from it in one place")
    func alteredBytes() throws {
        var acceptedCount = 0
        for index in 0..<SHA256.byteCount {
            var bytes = code.bytes
            for value in UInt8.min...UInt8.max where value != code.bytes[index] {
                bytes[index] = value
                let other = try #require(bytes.withUnsafeBytes { MAC(bytes: $0) })
                if code.verifies(bytes) || code.verifies(other) { acceptedCount += 1 }
            }
        }
        #expect(acceptedCount == 0)
        #expect(code.verifies(code.bytes) && code.verifies(code))
    }

    @Test("A code verifies neither a part of itself nor more")
    func otherLengths() {
        for count in 0..<SHA256.byteCount { #expect(!code.verifies(Array(code.bytes.prefix(count)))) }
        #expect(!code.verifies(code.bytes + [0]))
    }

    @Test("Every byte of a secret counts, whatever its length", arguments: [0, 1, 7, 8, 15, 16, 17, 47, 200])
    func secrets(count: Int) {
        let secret = String(repeating: "a", count: count)
        #expect(MAC.secret(secret, matches: secret))
        #expect(!MAC.secret(secret, matches: secret + "a") && !MAC.secret(secret + "a", matches: secret))
        for index in 0..<count {
            let altered = secret.prefix(index) + "c" + secret.dropFirst(index + 1)
            #expect(!MAC.secret(secret, matches: String(altered)), "byte \(index)")
        }
    }

    @Test("Secrets are compared by their bytes, not as Unicode text")
    func spelling() { #expect(!MAC.secret("\u{212B}", matches: "A\u{30A}")) }

    @Test("Neither a code nor a digest can be compared with ==", arguments: [0, 1])
    func notEquatable(index: Int) {
        let types: [Any.Type] = [MAC.self, SHA256.Digest.self]
        #expect(!(types[index] is any Equatable.Type))
    }
}
