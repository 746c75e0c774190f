package import ControlPlane
import Cryptography
package import Formats
import Leaderboards
package import UseCases

/// The operations on people's accounts: invitations, signing in, passwords, second factors and sessions.
///
/// All state is in the control database, so any node can serve any step. An account acts for a member only after
/// accepting an invitation: a matching address alone grants nothing, because it may be unverified.
package struct Accounts: Sendable {
    let administration: Administration
    let hooks: AccountHooks

    package var sendsMail: Bool { hooks.mailer != nil }
    package var signUpPolicy: SignUpPolicy { hooks.signUp }

    var now: Timestamp { administration.clock() }
}

package struct AccountHooks: Sendable {
    let store: any AccountStore
    let hasher: any CredentialHasher
    /// By the client's network.
    let hashTurns = FairShare<String>.Gate(slotCount: 1, waiterCountMax: 64)
    let signUp: SignUpPolicy
    /// The base of all links, without a trailing slash. Never taken from a request.
    let dashboardURL: @Sendable () -> String
    let mailer: (any Mailer)?
    /// Tells a tenant's owners and admins about a suspension or its end, once for each key.
    package var mailStatus:
        @Sendable (_ key: String, TenantID, _ subject: String, _ text: String) async throws -> Void = { _, _, _, _ in }

    package init(
        store: any AccountStore, hasher: any CredentialHasher, signUp: SignUpPolicy,
        dashboardURL: @escaping @Sendable () -> String, mailer: (any Mailer)?
    ) {
        self.store = store
        self.hasher = hasher
        self.signUp = signUp
        self.dashboardURL = dashboardURL
        self.mailer = mailer
    }
}

extension Administration {
    package var accounts: Accounts {
        get throws {
            guard let hooks = hooks.accounts else { throw AdminProblem(.notPossible, "This node has no accounts.") }
            return Accounts(administration: self, hooks: hooks)
        }
    }
}

extension Accounts {
    /// Nil if the member has only tokens.
    package func account(of member: MemberID, _ call: AdminCall) async throws -> UserAccount? {
        _ = try await administration.member(member, call)
        return try await account(.member(member))
    }

    func account(_ query: AccountQuery) async throws -> UserAccount? {
        try await administration.reading { try await hooks.store.account(query) }
    }

    /// Omits deleted tenants.
    func memberships(of account: UserAccount) async throws -> [(member: Member, tenant: Tenant)] {
        try await administration.reading {
            var memberships: [(member: Member, tenant: Tenant)] = []
            for member in try await hooks.store.members(linkedTo: account.id) {
                let tenant = try await administration.store.tenant(member.tenant)
                if let tenant, tenant.status != .deleted { memberships.append((member, tenant)) }
            }
            return memberships
        }
    }

    func tickets(_ query: TicketQuery) async throws -> [Ticket] {
        try await administration.reading { try await hooks.store.tickets(query, at: now) }
    }

    func ticket(_ code: String, of kinds: Ticket.Kind...) async throws -> Ticket? {
        try await tickets(withCode: code).first { kinds.contains($0.kind) }
    }

    func tickets(withCode code: String) async throws -> [Ticket] {
        for digest in administration.pepper.storedDigests(of: "account " + code) {
            let found = try await tickets(.digest(digest.hexadecimal))
            if !found.isEmpty { return found }
        }
        return []
    }

    /// - Parameter suffix: ends the code. The digest covers it, so its holder can't change it.
    func newTicket(_ kind: Ticket.Kind, for email: String, suffix: String = "") -> (ticket: Ticket, code: String) {
        let code = (kind == .session ? Self.sessionPrefix : "") + administration.random(20).hexadecimal + suffix
        let now = now
        let ticket = Ticket(
            id: administration.newID(), kind: kind, digest: digest(of: code), email: email, createdAt: now,
            expiresAt: now.advanced(by: kind.lifetime))
        return (ticket, code)
    }

    func digest(of text: String) -> String { administration.pepper.digest(of: "account " + text).hexadecimal }

    @discardableResult
    func commit(_ writes: [AccountWrite], _ note: AuditNote? = nil) async throws -> Int64 {
        try await administration.changing { try await hooks.store.apply(writes, note, at: now) }
    }

    /// The audit entry for something that a person does to their own account.
    func note(_ action: String, by member: Member) -> AuditNote {
        administration.note(AdminCall(member.administrator), action, member.id.text, tenant: member.tenant, detail: "")
    }

    func note(_ action: String, by account: UserAccount) async throws -> AuditNote {
        note(action, by: account, as: try await memberships(of: account).first?.member)
    }

    func note(_ action: String, by session: AccountSession) -> AuditNote {
        note(action, by: session.account, as: session.member)
    }

    func note(_ action: String, by account: UserAccount, as member: Member?) -> AuditNote {
        if let member { return note(action, by: member) }
        return AuditNote(actor: "account \(account.id)", action: action, target: account.id.text, tenant: nil)
    }

    func normalized(email text: String) throws -> String {
        let words = text.split(whereSeparator: \.isWhitespace)
        guard words.count == 1, Mail.isAddress(String(words[0])) else {
            throw AdminProblem(invalid: "email", "Enter an email address, such as name@example.com.")
        }
        return words[0].lowercased()
    }
}

extension Ticket.Kind {
    /// For a session, the idle timeout.
    var lifetime: Duration {
        switch self {
        case .challenge: .seconds(300)
        case .reset: .seconds(3600)
        case .signUp, .verification, .emailChange, .recovery: .seconds(86_400)
        case .session: .seconds(3 * 86_400)
        case .invitation: .seconds(7 * 86_400)
        }
    }
}

extension Member {
    var administrator: Administrator { .member(id, of: tenant, role) }
}

extension AdminProblem {
    static var deadLink: Self { Self(.notFound, "This link has expired or was already used. Request a new one.") }
    package static var suspendedStudio: Self {
        Self(.tenantSuspended, "This studio is suspended. Contact this service's operator to restore access.")
    }

    static func ownsSuspendedStudio(cannot action: String) -> Self {
        Self(.tenantSuspended, "You can't \(action) while you own a suspended studio. Contact this service's operator.")
    }

    init(field: String, code: Findings.Code = .value, _ message: String) {
        self.init(fields: [DefinitionProblem(field: field, code: code.rawValue, message: message)])
    }

    /// For a form, whose message doesn't name the field.
    init(invalid field: String, _ message: String) {
        self.init(field: field, message)
        detail = message
    }
}
