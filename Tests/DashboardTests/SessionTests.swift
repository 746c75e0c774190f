import Leaderboards
import Randomness
import Synchronization
import Testing

@testable import Dashboard

@Suite struct SessionTests {
    private let now = Timestamp(milliseconds: 1_800_000_000_000)

    private func sessions(secret: UInt8 = 1) -> Sessions {
        let count = Mutex<UInt8>(0)
        return Sessions(secrets: [[UInt8](repeating: secret, count: 32)]) { size in
            [UInt8](
                repeating: count.withLock {
                    $0 += 1
                    return $0
                }, count: size)
        }
    }

    @Test("A cookie is good on every node with the secret, until it ends")
    func cookies() {
        let cookie = sessions().cookie(for: "lrl_member_x", at: now)
        #expect(!cookie.contains("member"))
        #expect(sessions().token(of: cookie, at: now) == "lrl_member_x")
        #expect(sessions().token(of: cookie, at: now.advanced(by: Sessions.lifetime)) == nil)
        #expect(sessions(secret: 2).token(of: cookie, at: now) == nil)
    }

    @Test("A link is good once, and is no cookie")
    func links() {
        let sessions = sessions()
        let link = sessions.link(for: "lrl_member_x", lifetime: .seconds(60), at: now)
        #expect(sessions.token(of: link, at: now) == nil)
        #expect(sessions.token(ofLink: sessions.cookie(for: "lrl_member_x", at: now), at: now) == nil)
        #expect(sessions.token(ofLink: link, at: now) == "lrl_member_x")
        #expect(sessions.token(ofLink: link, at: now) == nil)
        let late = sessions.link(for: "lrl_member_x", lifetime: .seconds(60), at: now)
        #expect(sessions.token(ofLink: late, at: now.advanced(by: .seconds(60))) == nil)
    }

    @Test("A changed cookie is nobody's", arguments: ["", "x", "====", String(repeating: "A", count: 2000)])
    func forged(text: String) {
        let cookie = sessions().cookie(for: "lrl_member_x", at: now)
        #expect(sessions().token(of: text, at: now) == nil)
        #expect(sessions().token(of: text + cookie, at: now) == nil || text.isEmpty)
        #expect(sessions().token(of: String(cookie.dropLast(4)), at: now) == nil)
    }
}
