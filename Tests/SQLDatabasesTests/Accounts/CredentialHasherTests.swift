import ControlPlane
import Leaderboards
import Testing

@testable import AdminUseCases
@testable import ControlDatabase
@testable import UseCases

@Suite(.timeLimit(.minutes(20)))
struct CredentialHasherTests {
    @Test func `A hash has OWASP's parameters and covers every byte`() async throws {
        let hasher = Argon2Hasher()
        let hash = try await hasher.hash("gravel\0tülip", salt: Array(0..<16))
        #expect(hash.hasPrefix("$argon2id$v=19$m=19456,t=2,p=1$"))
        #expect(try await hasher.verify("gravel\0tülip", against: hash))
        for wrong in ["", "gravel"] { #expect(try await hasher.verify(wrong, against: hash) == false) }
        await #expect(throws: ControlError.self) { try await hasher.verify("", against: "damaged") }
    }

    @Test(arguments: [(1_111_111_109, "081804"), (1_234_567_890, "005924"), (20_000_000_000, "353130")])
    func `The codes of RFC 6238 are accepted within one step`(seconds: Int, code: String) {
        let totp = TOTP(secret: "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", hasher: Argon2Hasher())
        let accepted = (-3...3).filter { totp.step(of: code, at: Timestamp(seconds: Int64(seconds + $0 * 30))) != nil }
        #expect(accepted == [-1, 0, 1])
    }
}
