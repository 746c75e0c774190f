import ControlDatabase
import ControlPlane
import Formats
import Leaderboards
import SQLDatabases
import Synchronization
import Testing

@testable import AdminUseCases
@testable import UseCases

/// Accounts on a real database, with a manual clock, a mailbox, and a signed-in owner of the tenant Acme.
struct AccountFixture: Sendable {
    let store: SQLControlStore
    let world: World
    var cookie = ""

    let email = "owner@example.com"
    let password = "gravel tulip orbit"
    let visitor = Visitor(address: "192.0.2.1", userAgent: "Test")

    final class World: Mailer {
        let now = Mutex(Timestamp(seconds: 1_800_000_000))
        let mails = Mutex<[Mail]>([])
        let draws = Atomic(0)

        func send(_ mail: Mail) async throws { mails.withLock { $0.append(mail) } }
    }

    static func with(_ engine: Engine = .sqlite, _ body: (AccountFixture) async throws -> Void) async throws {
        let place = try await engine.placeForStore()
        var fixture = AccountFixture(store: try #require(try await place.open() as? SQLControlStore), world: World())
        let note = AuditNote(actor: "test", action: "plan.create", target: "free", tenant: nil)
        try await fixture.store.commit([.insert(.plan(.free))], note, at: fixture.accounts.now)
        _ = try await fixture.accounts.signUp(email: " Owner@Example.com ", studio: "Acme", from: fixture.visitor)
        fixture.cookie = try await fixture.accept(fixture.mailedCode())
        try await body(fixture)
        await fixture.store.close()
        withExtendedLifetime(place) {}
    }

    var accounts: Accounts { node() }
    var admin: Administration { accounts.administration }

    func node(sendsMail: Bool = true, signUp: SignUpPolicy = .open, pepper: UInt8 = 1) -> Accounts {
        let pepper = KeyPepper(bytes: Array(repeating: pepper, count: 32))
        let administration = Administration(
            store: store, billing: store, pepper: pepper, clock: { world.now.withLock { $0 } },
            random: { Array(pepper.digest(of: "\(world.draws.add(1, ordering: .relaxed).newValue)").bytes.prefix($0)) })
        let hooks = AccountHooks(
            store: store, hasher: FastHasher(), signUp: signUp, dashboardURL: { "https://example.com" },
            mailer: sendsMail ? world : nil)
        return Accounts(administration: administration, hooks: hooks)
    }

    func advance(minutes: Int = 0, days: Int = 0) {
        world.now.withLock { $0 = $0.advanced(by: .seconds(minutes * 60 + days * 86_400)) }
    }

    func code(in text: String?) throws -> String { String(try #require(text?.firstMatch(of: /code=(\S+)/)).1) }
    func mailedCode() throws -> String { try code(in: world.mails.withLock { $0.popLast()?.text }) }

    func session(_ other: String? = nil) async throws -> AccountSession {
        try #require(try await accounts.session(other ?? cookie))
    }

    func member(_ other: String? = nil) async throws -> Member {
        let session = try await session(other)
        return try #require(session.member)
    }

    /// Returns the code of a link that the inviter passes on.
    func invite(_ email: String, as role: Member.Role, by cookie: String? = nil) async throws -> String {
        let member = try await member(cookie)
        let link = try await node(sendsMail: false).invite(
            email, as: role, to: member.tenant, AdminCall(member.administrator))
        return try code(in: link.url)
    }

    /// Returns the cookie of another tenant's owner.
    func rival() async throws -> String {
        _ = try await accounts.inviteCustomer("rival@example.com", studio: "Rival", AdminCall(.operator))
        return try await accept(mailedCode())
    }

    @discardableResult
    func accept(_ code: String) async throws -> String {
        try await accounts.accept(code, password: password, from: visitor).secret
    }

    @discardableResult
    func signIn(_ email: String? = nil, password: String? = nil, from address: String = "192.0.2.1") async throws
        -> String
    {
        let visitor = Visitor(address: address, userAgent: "")
        return try await accounts.signIn(email: email ?? self.email, password: password ?? self.password, from: visitor)
            .secret
    }

    func resetCode() async throws -> String {
        try await accounts.requestReset(email: email, from: visitor)
        return try mailedCode()
    }

    func expect(_ code: AdminCode, at location: SourceLocation = #_sourceLocation, _ body: () async throws -> some Any)
        async
    {
        do {
            _ = try await body()
            Issue.record("expected \(code)", sourceLocation: location)
        } catch {
            #expect((error as? AdminProblem)?.code == code, "\(error)", sourceLocation: location)
        }
    }
}

extension SignIn {
    var secret: String {
        switch self {
        case .session(let secret), .secondFactor(let secret): secret
        }
    }
}

/// Skips Argon2, as the tests of limits try hundreds of passwords.
private struct FastHasher: CredentialHasher {
    func hash(_ password: String, salt: [UInt8]) async throws -> String { "\(salt)$\(password)" }
    func verify(_ password: String, against hash: String) async throws -> Bool { hash.hasSuffix("$" + password) }
    func entropyBits(of password: String) async throws -> Double { try await Argon2Hasher().entropyBits(of: password) }
    func hmacSHA1(of message: [UInt8], key: [UInt8]) -> [UInt8] { Argon2Hasher().hmacSHA1(of: message, key: key) }
}
