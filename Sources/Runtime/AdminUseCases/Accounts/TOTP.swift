import ControlPlane
import Cryptography
import Leaderboards

/// Time-based one-time passwords (RFC 6238) with six digits and steps of 30 seconds.
struct TOTP {
    /// In base 32, as authenticator apps take it.
    let secret: String
    let hasher: any CredentialHasher

    private static let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567")

    /// One base 32 character for each random byte.
    static func text(random: [UInt8]) -> String { String(random.map { alphabet[Int($0 & 31)] }) }

    /// The step of a code, allowing for one step of clock drift. Nil if the code is wrong.
    func step(of code: String, at now: Timestamp) -> Int64? {
        let current = now.milliseconds / 30_000
        return (current - 1...current + 1).first { MAC.secret(digits(at: $0), matches: code) }
    }

    /// With leading zeros.
    private func digits(at step: Int64) -> String { String(String(1_000_000 + code(at: step)).dropFirst()) }

    func code(at step: Int64) -> Int {
        let counter = (0..<8).reversed().map { UInt8(truncatingIfNeeded: step >> ($0 * 8)) }
        let digest = hasher.hmacSHA1(of: counter, key: key)
        let word = digest[Int(digest[19] & 15)...].prefix(4).reduce(0) { $0 << 8 | Int($1) }
        return (word & 0x7FFF_FFFF) % 1_000_000
    }

    private var key: [UInt8] {
        var (bytes, bits, count) = ([UInt8](), 0, 0)
        for value in secret.compactMap(Self.alphabet.firstIndex) {
            bits = bits << 5 | value
            count += 5
            guard count >= 8 else { continue }
            count -= 8
            bytes.append(UInt8(truncatingIfNeeded: bits >> count))
        }
        return bytes
    }
}
