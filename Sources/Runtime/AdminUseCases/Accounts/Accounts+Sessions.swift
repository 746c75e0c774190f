package import ControlPlane
import Formats
import Leaderboards
package import UseCases

/// A signed-in person, acting as one of their members.
package struct AccountSession: Sendable {
    let ticket: Ticket
    package let account: UserAccount
    /// Nil if the session has no tenant, or a suspended or deleted one. It can then manage only the account.
    package let member: Member?

    package var id: TicketID { ticket.id }

    /// Without a member, a viewer of a tenant that can't exist: it sees nothing, and has a rate limit of its own.
    package var administrator: Administrator {
        member?.administrator
            ?? .member(MemberID(unchecked: account.id.text), of: TenantID(unchecked: "account \(account.id)"), .viewer)
    }

    var visitor: Visitor { Visitor(address: ticket.address, userAgent: ticket.userAgent) }
}

extension Accounts {
    package static let sessionPrefix = "lrl_session_"
    /// The absolute timeout, which activity doesn't extend.
    package static let sessionLifetime = Duration.seconds(30 * 86_400)
    /// For each account. One more ends the least recently used.
    static let sessionCountMax = 50
    private static let renewalInterval = Duration.seconds(300)

    /// Looks up a cookie's session and renews it. Returns nil if it has ended.
    package func session(_ cookie: String) async throws -> AccountSession? {
        guard let ticket = try await ticket(cookie, of: .session),
            let account = try await account(.email(ticket.email))
        else { return nil }
        let memberships = try await memberships(of: account)
        let member = memberships.first { $0.tenant.id == ticket.tenant && $0.tenant.status == .active }?.member
        if now >= ticket.usedAt.advanced(by: Self.renewalInterval) {
            let end = min(now.advanced(by: ticket.kind.lifetime), ticket.createdAt.advanced(by: Self.sessionLifetime))
            try await commit([.renew(ticket.id, until: end)])
        }
        return AccountSession(ticket: ticket, account: account, member: member)
    }

    package func signOut(_ cookie: String) async throws {
        if let ticket = try await ticket(cookie, of: .session) { try await commit([.revoke(ticket.id)]) }
    }

    package func sessions(of session: AccountSession) async throws -> [Ticket] {
        try await tickets(.email(session.account.email, .session))
    }

    package func endSession(_ id: TicketID, of session: AccountSession) async throws {
        try await end(sessions(of: session), only: id, note("session.end", by: session))
    }

    package func endOtherSessions(of session: AccountSession) async throws {
        try await end(
            sessions(of: session).filter { $0.id != session.id }, only: nil, note("session.end", by: session))
    }

    /// The sessions that act as this member. Those in the person's other tenants stay private.
    package func sessions(of id: MemberID, _ call: AdminCall) async throws -> [Ticket] {
        let member = try await administration.member(id, call)
        try call.administrator.checkTokens(of: member)
        return try await tickets(.email(member.email, .session)).filter { $0.tenant == member.tenant }
    }

    /// Returns the number of sessions ended.
    @discardableResult
    package func endSessions(of id: MemberID, only: TicketID? = nil, _ call: AdminCall) async throws -> Int {
        let sessions = try await sessions(of: id, call)
        let note = administration.note(call, "session.end", id.text, tenant: sessions.first?.tenant, detail: "")
        return try await end(sessions, only: only, note)
    }

    /// Includes suspended tenants.
    package func memberships(of session: AccountSession) async throws -> [(member: Member, tenant: Tenant)] {
        try await memberships(of: session.account)
    }

    package func switchTenant(to id: TenantID, _ session: AccountSession) async throws {
        guard let (member, tenant) = try await memberships(of: session.account).first(where: { $0.tenant.id == id })
        else {
            throw AdminProblem(unknown: id)
        }
        guard tenant.status == .active else { throw AdminProblem.suspendedStudio }
        try await move(session, to: member)
    }

    func move(_ session: AccountSession, to member: Member?) async throws {
        var ticket = session.ticket
        ticket.tenant = member?.tenant
        try await commit(
            [.expect(session.account), .consume(ticket.id), .issue(ticket)],
            member.map { note("session.start", by: $0) })
    }

    /// Starts a session in the tenant joined last, and returns its cookie. Fails if the credentials changed meanwhile.
    ///
    /// - Parameter previous: a session to replace, whose sign-in time and expiry carry over
    func startSession(
        _ account: UserAccount, from visitor: Visitor, replacing previous: Ticket? = nil,
        with writes: [AccountWrite] = []
    ) async throws -> String {
        let memberships = try await memberships(of: account)
        guard account.isStored else {
            throw AdminProblem(
                .forbidden, "\(account.email) doesn't belong to a studio. Ask an owner for an invitation.")
        }
        let member = (memberships.first { $0.tenant.status == .active } ?? memberships.first)?.member
        var (ticket, cookie) = newTicket(.session, for: account.email)
        (ticket.tenant, ticket.address, ticket.userAgent) = (member?.tenant, visitor.address, visitor.userAgent)
        var writes = [.expect(account)] + writes
        if let previous {
            (ticket.createdAt, ticket.expiresAt) = (previous.createdAt, previous.expiresAt)
            writes.append(.consume(previous.id))
        }
        writes += try await tickets(.email(account.email, .session)).dropFirst(Self.sessionCountMax - 1).map {
            .revoke($0.id)
        }
        try await commit(writes + [.issue(ticket)], note("session.start", by: account, as: member))
        return cookie
    }

    @discardableResult
    private func end(_ sessions: [Ticket], only id: TicketID?, _ note: AuditNote) async throws -> Int {
        let ended = sessions.filter { id == nil || $0.id == id }
        if let id, ended.isEmpty { throw AdminProblem(.notFound, "There is no session \(id).") }
        if !ended.isEmpty { try await commit(ended.map { .revoke($0.id) }, note) }
        return ended.count
    }
}
