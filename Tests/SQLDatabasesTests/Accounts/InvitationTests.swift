import ControlDatabase
import ControlPlane
import Leaderboards
import SQLDatabases
import Synchronization
import Testing

@testable import AdminUseCases
@testable import UseCases

struct InvitationTests {
    private let guest = "guest@example.com"

    @Test(arguments: Engine.allCases)
    func `An invitation can be replaced, expires, and admits one of several simultaneous uses`(_ engine: Engine)
        async throws
    {
        try await AccountFixture.with(engine) { acme in
            let replaced = try await acme.invite(guest, as: .admin)
            let expired = try await acme.invite(guest, as: .viewer)
            await acme.expect(.notFound) { try await acme.accept(replaced) }
            acme.advance(days: 7)
            await acme.expect(.notFound) { try await acme.accept(expired) }
            let code = try await acme.invite(guest, as: .viewer, by: acme.signIn())
            await acme.expect(.notFound) { try await acme.accounts.checkReset(code) }
            let count = await withTaskGroup(of: String?.self) { group in
                for _ in 0..<4 { group.addTask { try? await acme.accept(code) } }
                return await group.reduce(0) { $0 + ($1 == nil ? 0 : 1) }
            }
            #expect(count == 1)
        }
    }

    @Test func `An invitation never grants more than its sender can`() async throws {
        try await AccountFixture.with { acme in
            let admin = try await acme.accept(acme.invite("admin@example.com", as: .admin))
            await acme.expect(.forbidden) { try await acme.invite(guest, as: .owner, by: admin) }
            let code = try await acme.invite(guest, as: .admin, by: admin)
            _ = try await acme.admin.setRole(of: acme.member(admin).id, to: .viewer, AdminCall(.operator))
            await acme.expect(.forbidden) { try await acme.accept(code) }
        }
    }

    @Test func `Another tenant gains nothing by inviting or adding a member's address`() async throws {
        try await AccountFixture.with { acme in
            let rival = try await acme.rival()
            let code = try await acme.invite(acme.email, as: .viewer, by: rival)
            await acme.expect(.forbidden) {
                try await acme.accounts.accept(code, password: "mossy anvil parade", from: acme.visitor)
            }
            let call = AdminCall(.operator)
            let namesake = try await acme.admin.addMember(
                acme.email, as: .viewer, to: acme.member(rival).tenant, call)
            await acme.expect(.notPossible) { try await acme.accounts.recover(namesake.id, call) }
            #expect(try await acme.accounts.sessions(of: namesake.id, call).isEmpty)
            let tenant = try await acme.member().tenant
            _ = try await acme.admin.addMember(guest, as: .owner, to: tenant, call)
            let squatter = try await acme.session(acme.accept(acme.invite(guest, as: .viewer, by: rival)))
            #expect(!squatter.account.isVerified)
            await acme.expect(.unknownTenant) { try await acme.accounts.switchTenant(to: tenant, squatter) }
        }
    }

    @Test(arguments: Engine.allCases)
    func `A member who is added again needs a new invitation and a new session`(_ engine: Engine) async throws {
        try await AccountFixture.with(engine) { acme in
            let cookie = try await acme.accept(acme.invite(guest, as: .viewer))
            let member = try await acme.admin.removeMember(acme.member(cookie).id, AdminCall(.operator))
            _ = try await acme.admin.addMember(guest, as: .admin, to: member.tenant, AdminCall(.operator))
            #expect(try await acme.session(acme.signIn(guest)).member == nil)
            try await acme.accept(acme.invite(guest, as: .admin))
            #expect(try await acme.accounts.session(cookie) == nil)
        }
    }

    @Test(arguments: Engine.allCases)
    func `Purging a tenant erases the accounts that no other tenant has`(_ engine: Engine) async throws {
        try await AccountFixture.with(engine) { acme in
            try await acme.accept(acme.invite(guest, as: .viewer, by: acme.rival()))
            try await acme.accept(acme.invite(guest, as: .viewer))
            let tenant = try await acme.admin.deleteTenant(acme.member().tenant, AdminCall(.operator))
            let note = AuditNote(actor: "test", action: "tenant.purge", target: tenant.id.text, tenant: tenant.id)
            try await acme.store.purge(tenant, note, at: acme.accounts.now)
            let dump = String(decoding: try await acme.store.dump(), as: UTF8.self)
            #expect(!dump.contains(acme.email))
            #expect(try await acme.member(acme.signIn(guest)).tenant != tenant.id)
        }
    }

    @Test(arguments: Engine.allCases)
    func `An account that changed its address and was deleted leaves neither address`(_ engine: Engine) async throws {
        try await AccountFixture.with(engine) { acme in
            let cookie = try await acme.accept(acme.invite(guest, as: .viewer))
            try await acme.accounts.requestEmailChange(
                to: "new@example.com", password: acme.password, acme.session(cookie), from: acme.visitor)
            let link = acme.world.mails.withLock { mails in mails.last { $0.isLink } }
            try await acme.accounts.changeEmail(acme.code(in: link?.text), acme.session(cookie))
            #expect(try await acme.member(cookie).email == "new@example.com")
            try await acme.accounts.deleteAccount(password: acme.password, acme.session(cookie))
            let dump = String(decoding: try await acme.store.dump(), as: UTF8.self)
            #expect(!dump.contains(guest) && !dump.contains("new@example.com"))
        }
    }

    @Test func `Invitations and sign-up mail are limited`() async throws {
        try await AccountFixture.with { acme in
            for _ in 0..<10 { _ = try await acme.invite(guest, as: .viewer) }
            await acme.expect(.tooManyAttempts) { try await acme.invite(guest, as: .viewer) }
            for index in 10..<100 { _ = try await acme.invite("guest\(index)@example.com", as: .viewer) }
            await acme.expect(.tooManyAttempts) { try await acme.invite("late@example.com", as: .viewer) }
            func signUp(_ email: String) async throws {
                _ = try await acme.accounts.signUp(email: email, studio: "A", from: acme.visitor)
            }
            acme.advance(minutes: 60)
            for _ in 0..<5 { try await signUp(guest) }
            await acme.expect(.tooManyAttempts) { try await signUp(guest) }
            for index in 5..<30 { try await signUp("\(index)@example.com") }
            await acme.expect(.tooManyAttempts) { try await signUp("last@example.com") }
            await acme.expect(.notFound) { try await acme.node(signUp: .closed).invitation(acme.mailedCode()) }
        }
    }
}
