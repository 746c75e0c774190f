import ControlPlane
import Leaderboards
import Synchronization
import Testing

@testable import AdminUseCases
@testable import UseCases

struct SignInTests {
    @Test(arguments: Engine.allCases)
    func `A session ends after three idle days, or after thirty in all`(_ engine: Engine) async throws {
        try await AccountFixture.with(engine) { acme in
            let idle = try await acme.signIn()
            for day in 1...30 {
                acme.advance(days: 1)
                let isActive = try await acme.accounts.session(acme.cookie) != nil
                #expect(isActive == (day < 30))
                if day == 3 { #expect(try await acme.accounts.session(idle) == nil) }
            }
        }
    }

    @Test func `The fifty-first session ends the least recently used`() async throws {
        try await AccountFixture.with { acme in
            let first = try await acme.session()
            acme.advance(minutes: 1)
            for _ in 0..<50 { try await acme.signIn() }
            #expect(try await acme.accounts.sessions(of: first).count == 50)
            #expect(try await acme.accounts.session(acme.cookie) == nil)
        }
    }

    @Test(arguments: Engine.allCases, ["owner@example.com", "nobody@example.com"])
    func `Wrong passwords block one network for a while, whether or not the account exists`(
        _ engine: Engine, _ email: String
    ) async throws {
        try await AccountFixture.with(engine) { acme in
            for host in 1...11 {
                await acme.expect(host <= 10 ? .forbidden : .tooManyAttempts) {
                    try await acme.signIn(email, password: "wrong", from: "2001:db8::\(host)")
                }
            }
            try await acme.signIn()
            acme.advance(minutes: 15)
            await acme.expect(.forbidden) { try await acme.signIn(email, password: "wrong", from: "2001:db8::1") }
        }
    }

    @Test func `Correct passwords are limited too, for each network`() async throws {
        try await AccountFixture.with { acme in
            for _ in 0..<300 { try await acme.signIn(from: "192.0.2.9") }
            await acme.expect(.tooManyAttempts) { try await acme.signIn(from: "192.0.2.9") }
            try await acme.signIn()
        }
    }

    @Test func `Distributed guessing and spraying are blocked, and a reset lifts the lockout`() async throws {
        try await AccountFixture.with { acme in
            for index in 1...101 {
                let code: AdminCode = index <= 100 ? .forbidden : .tooManyAttempts
                await acme.expect(code) { try await acme.signIn(password: "wrong", from: "198.51.100.\(index)") }
                await acme.expect(code) { try await acme.signIn("\(index)@example.com", from: "203.0.113.1") }
            }
            await acme.expect(.tooManyAttempts) { try await acme.signIn() }
            try await acme.accounts.reauthenticate(acme.session(), password: acme.password)
            try await acme.accounts.resetPassword(acme.resetCode(), to: acme.password, from: acme.visitor)
            try await acme.signIn()
        }
    }

    @Test func `A reset link expires, survives a weak password, and stops a sign-in in progress`() async throws {
        try await AccountFixture.with { acme in
            let before = try await acme.session().account
            let expired = try await acme.resetCode()
            acme.advance(minutes: 60)
            await acme.expect(.notFound) { try await acme.accounts.checkReset(expired) }
            let code = try await acme.resetCode()
            for weak in ["x7$Kq!v9#Lm", "Password123456!", acme.email, String(repeating: acme.password, count: 57)] {
                await acme.expect(.invalidFields) {
                    try await acme.accounts.resetPassword(code, to: weak, from: acme.visitor)
                }
            }
            try await acme.accounts.resetPassword(code, to: "mossy anvil parade", from: acme.visitor)
            await acme.expect(.notFound) { try await acme.accounts.checkReset(code) }
            await acme.expect(.versionConflict) { try await acme.accounts.admit(before, from: acme.visitor) }
            #expect(try await acme.accounts.session(acme.cookie) == nil)
        }
    }

    @Test(arguments: Engine.allCases)
    func `The second factor survives a reset, and recovery codes survive a lockout and a lost pepper`(_ engine: Engine)
        async throws
    {
        try await AccountFixture.with(engine) { acme in
            let session = try await acme.session()
            let setup = acme.accounts.newSecondFactor(for: session)
            func current() -> String {
                let totp = TOTP(secret: setup.secret, hasher: acme.accounts.hooks.hasher)
                return String(String(1_000_000 + totp.code(at: acme.accounts.now.milliseconds / 30_000)).dropFirst())
            }
            func enter(_ code: String, pepper: UInt8 = 1, afterMinutes: Int = 0) async throws {
                let node = acme.node(pepper: pepper)
                let challenge = try await node.signIn(email: acme.email, password: acme.password, from: acme.visitor)
                    .secret
                #expect(try await node.session(challenge) == nil)
                acme.advance(minutes: afterMinutes)
                _ = try await node.completeSignIn(challenge: challenge, code: code, from: acme.visitor)
            }
            let codes = try await acme.accounts.enableSecondFactor(
                setup.sealed, code: current(), password: acme.password, session)
            try await acme.accounts.resetPassword(acme.resetCode(), to: acme.password, from: acme.visitor)
            for _ in 0..<3 {
                acme.advance(minutes: 15)
                try await enter(current())
                for _ in 0..<10 { await acme.expect(.forbidden) { try await enter(current()) } }
                await acme.expect(.tooManyAttempts) { try await enter(current()) }
            }
            acme.advance(minutes: 15)
            await acme.expect(.tooManyAttempts) { try await enter(current()) }
            let notices = acme.world.mails.withLock { $0.filter { $0.text.contains("too many wrong") } }
            #expect(Set(notices.compactMap(\.idempotencyKey)).count == 1)
            await acme.expect(.invalidToken) { try await enter(codes[0], afterMinutes: 5) }
            try await enter(codes[0].uppercased())
            try await enter(codes[1], pepper: 2)
            await acme.expect(.forbidden) { try await enter(codes[1], pepper: 2) }
        }
    }
}
