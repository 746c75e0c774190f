package import ControlPlane
import Formats
import UseCases

/// What an invitation or a sign-up link offers.
package struct Invitation: Sendable {
    package let email: String
    package let studio: String
    package let role: Member.Role
    /// Whether accepting takes the existing password rather than a new one.
    package let hasAccount: Bool
    package let isNewStudio: Bool
}

extension Accounts {
    private static let freeStudioCountMax = 5

    /// Describes a link without using it up.
    package func invitation(_ code: String) async throws -> Invitation {
        let ticket = try await pendingInvitation(code)
        guard let studio = ticket.studio, let role = ticket.role else { throw AdminProblem.deadLink }
        let account = try await account(.email(ticket.email))
        return Invitation(
            email: ticket.email, studio: studio, role: role, hasAccount: account != nil,
            isNewStudio: ticket.tenant == nil)
    }

    /// Joins the tenant and signs in. An existing account needs its password or session, as the inviter may know the link.
    package func accept(_ code: String, password: String, session: AccountSession? = nil, from visitor: Visitor)
        async throws -> SignIn
    {
        let ticket = try await pendingInvitation(code)
        if let session, session.account.email == ticket.email {
            return .session(
                try await startSession(join(ticket, as: session.account), from: visitor, replacing: session.ticket))
        }
        let existing = try await account(.email(ticket.email))
        var account = existing ?? UserAccount(id: administration.newID(), email: ticket.email, createdAt: now)
        if existing == nil {
            account.passwordHash = try await hash(new: password, for: account.email, from: visitor)
        } else if try await !isPassword(password, of: account, email: account.email, from: visitor) {
            throw AdminProblem(.forbidden, "The password is incorrect.")
        }
        return try await admit(account, accepting: ticket, from: visitor)
    }

    func pendingInvitation(_ code: String) async throws -> Ticket {
        try invitation(among: await tickets(withCode: code))
    }

    func pendingInvitation(_ query: TicketQuery) async throws -> Ticket {
        try invitation(among: await tickets(query))
    }

    private func invitation(among tickets: [Ticket]) throws -> Ticket {
        guard let ticket = tickets.first,
            ticket.kind == .invitation || (ticket.kind == .signUp && signUpPolicy == .open)
        else { throw AdminProblem.deadLink }
        return ticket
    }

    /// Uses up the link and stores the account, its member and any new tenant in one transaction.
    func join(_ ticket: Ticket, as account: UserAccount, with writes: [AccountWrite] = []) async throws -> UserAccount {
        guard let role = ticket.role else { throw AdminProblem.deadLink }
        if ticket.kind == .signUp { try await checkRoomForStudio(of: account) }
        let tenant = try await administration.reading { try await self.tenant(of: ticket) }
        let member = try await admission(of: ticket.email, as: role, to: tenant.record, by: inviter(of: ticket))
        var account = account
        account.isVerified = account.isVerified || ticket.isMailed
        var note = note(ticket.tenant == nil ? "member.sign-up" : "member.join", by: member.record)
        (note.target, note.detail) = (tenant.target, "\(ticket.email) as \(role.rawValue)")
        // An earlier account with this address may have left sessions behind.
        let revocations = account.isStored ? [] : account.revocations()
        let records = (tenant.writes + member.writes).map(AccountWrite.control) + writes + revocations
        account.version = try await commit(
            [.consume(ticket.id), .save(account)] + records + [.link(member.record.id, to: account.id)], note)
        await administration.hooks.didChange()
        return account
    }

    /// Decides on the member that an invitation leads to, both when it is sent and when it is accepted.
    func admission(of email: String, as role: Member.Role, to tenant: Tenant, by inviter: Administrator) async throws
        -> Change<Member>
    {
        let members = try await administration.reading { try await administration.allMembers(of: tenant.id) }
        guard let member = members.first(where: { $0.email == email && !$0.isRemoved }) else {
            let change = try Member.add(
                email, role, id: administration.newID(), to: tenant, existing: members, by: inviter, at: now)
            try await administration.checkBounds(of: change, by: inviter)
            return change
        }
        try inviter.check(member.rightToManage, in: tenant.id)
        try tenant.checkNotDeleted()
        guard member.role == role, try await account(.member(member.id)) == nil else {
            throw AdminProblem(.exists, "\(email) is already a member, with the role \(member.role.rawValue).")
        }
        return .none(member)
    }

    /// A deleted studio counts until it is purged. The monthly limit is for founders who hand theirs over.
    private func checkRoomForStudio(of account: UserAccount) async throws {
        let mailbox = account.email.replacing(/\+[^@]*/, with: "")
        guard try await self.account(.suspendedOwner(mailbox: mailbox)) == nil else {
            throw AdminProblem.ownsSuspendedStudio(cannot: "create a studio")
        }
        var count = 0
        try await administration.reading {
            for member in try await hooks.store.members(linkedTo: account.id) where member.role == .owner {
                if try await administration.store.tenant(member.tenant)?.plan == Plan.free.id { count += 1 }
            }
        }
        guard count < Self.freeStudioCountMax else {
            throw AdminProblem(.planLimit, "You already own \(count) free studios. Ask the operator for another.")
        }
        try await charge([limit("studios \(mailbox)", to: 2 * Self.freeStudioCountMax, minutes: 30 * 24 * 60)])
    }

    private func tenant(of ticket: Ticket) async throws -> Change<Tenant> {
        guard let id = ticket.tenant else {
            let plan = try await administration.existingPlan(ticket.plan ?? Plan.free.id)
            return Tenant.create(name: ticket.studio ?? "", plan: plan.id, id: administration.newID(), at: now)
        }
        guard let tenant = try await administration.store.tenant(id) else { throw AdminProblem.deadLink }
        guard tenant.status != .suspended else { throw AdminProblem.suspendedStudio }
        return .none(tenant)
    }

    /// An invitation is only as good as the current rights of its sender, and of the sponsors of the sender's token.
    private func inviter(of ticket: Ticket) async throws -> Administrator {
        guard let id = ticket.inviter else { return .operator }
        for sponsor in ticket.sponsors { _ = try await grantor(sponsor, of: ticket) }
        return try await grantor(id, of: ticket)
    }

    private func grantor(_ id: MemberID, of ticket: Ticket) async throws -> Administrator {
        let member = try await administration.reading { try await administration.store.member(id) }
        guard let member, !member.isRemoved, member.administrator.may(ticket.rightToManage, in: member.tenant) else {
            throw AdminProblem(.forbidden, "The sender can no longer grant this role. Ask for a new invitation.")
        }
        return member.administrator
    }
}
