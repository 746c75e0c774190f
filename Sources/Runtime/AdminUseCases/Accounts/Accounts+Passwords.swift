package import ControlPlane
import Formats
import Leaderboards
package import UseCases

extension Accounts {
    package static let passwordLengthMin = 12
    static let passwordByteCountMax = 1024
    /// About 10⁸ guesses, which is zxcvbn's score of 3.
    private static let entropyBitsMin = 26.5

    /// Ends the account's other sessions.
    package func changePassword(from old: String, to new: String, _ session: AccountSession) async throws {
        guard session.account.hasPassword else { throw AdminProblem(.notPossible, "This account uses single sign-on.") }
        try await reauthenticate(session, password: old)
        var account = session.account
        account.passwordHash = try await hash(new: new, for: account.email, from: session.visitor)
        try await commit(
            [.save(account)] + account.revocations(except: session.id),
            note("account.change-password", by: session))
        await notify(account, "Your password was changed.")
    }

    /// Mails a link if the address has an account with a password. The caller can't tell whether it has.
    package func requestReset(email: String, from visitor: Visitor) async throws {
        try checkSendsMail()
        let email = try normalized(email: email)
        try await chargeMail(.reset, to: email, from: visitor)
        try await concealingDuration {
            if try await account(.email(email))?.hasPassword == true { _ = try await issue(.reset, to: email, .reset) }
        }
    }

    /// Returns a reset link that also removes the second factor. Only the operator may, as an account can span tenants.
    package func recover(_ id: MemberID, _ call: AdminCall) async throws -> IssuedLink {
        let member = try await administration.member(id, call)
        try call.administrator.check(.operate, in: member.tenant)
        // A tenant can add any address as a member, which must not lead to an account in use elsewhere.
        guard let account = try await account(.email(member.email)),
            case let memberships = try await memberships(of: account),
            memberships.isEmpty || memberships.contains(where: { $0.member.id == id })
        else {
            throw AdminProblem(.notPossible, "\(member.email) has no account in this tenant. Invite them instead.")
        }
        let note = administration.note(call, "account.recover", id.text, tenant: member.tenant, detail: "")
        return try await issue(.recovery, to: account.email, .reset, note) { $0.isMailed = false }
    }

    /// Returns the link's address without using it up.
    package func checkReset(_ code: String) async throws -> String { try await pendingReset(code).account.email }

    /// Ends all sessions. It doesn't sign in, so a mailed link is no way around the second factor.
    package func resetPassword(_ code: String, to password: String, from visitor: Visitor) async throws {
        var (ticket, account) = try await pendingReset(code)
        account.passwordHash = try await hash(new: password, for: account.email, from: visitor)
        account.isVerified = account.isVerified || ticket.isMailed
        if ticket.kind == .recovery {
            account.removeSecondFactor()
            (account.issuer, account.subject) = (nil, nil)
        }
        let note = try await note("account.reset-password", by: account)
        try await commit([.consume(ticket.id), .save(account)] + account.revocations(), note)
        await notify(account, "Your password was reset from the IP address \(visitor.address).")
    }

    private func pendingReset(_ code: String) async throws -> (ticket: Ticket, account: UserAccount) {
        guard let ticket = try await ticket(code, of: .reset, .recovery),
            let account = try await account(.email(ticket.email))
        else { throw AdminProblem.deadLink }
        return (ticket, account)
    }

    func hash(new password: String, for email: String, from visitor: Visitor) async throws -> String {
        guard password.unicodeScalars.count >= Self.passwordLengthMin else {
            throw AdminProblem(invalid: "password", "Use at least \(Self.passwordLengthMin) characters.")
        }
        guard password.utf8.count <= Self.passwordByteCountMax else {
            throw AdminProblem(invalid: "password", "Use at most \(Self.passwordByteCountMax) bytes.")
        }
        try await charge([limit("new password \(email)", to: 30, minutes: 15)])
        return try await administration.reading {
            guard password.lowercased() != email,
                try await withHasher(for: visitor, { try await $0.entropyBits(of: password) }) >= Self.entropyBitsMin
            else {
                throw AdminProblem(invalid: "password", "This password is easy to guess. Try several unrelated words.")
            }
            return try await withHasher(for: visitor) { try await $0.hash(password, salt: administration.random(16)) }
        }
    }

    /// Does the same work, within the same limits, whether or not there is an account.
    func isPassword(_ password: String, of account: UserAccount?, email: String, from visitor: Visitor) async throws
        -> Bool
    {
        // The hash is part of the key, so that a reset lifts a lockout.
        let subject = "password \(email) \(account?.passwordHash ?? "")"
        let limits = [
            limit("\(subject) from \(visitor.network)", to: 10, minutes: 15), limit(subject, to: 100, minutes: 60),
            limit("password from \(visitor.network)", to: 100, minutes: 15),
        ]
        return try await guess("password", of: account, from: visitor, within: limits) {
            if let hash = account?.passwordHash {
                return try await withHasher(for: visitor) { try await $0.verify(password, against: hash) }
            }
            _ = try await withHasher(for: visitor) { try await $0.hash(password, salt: administration.random(16)) }
            return false
        }
    }

    /// Guards changes of credentials. An account without a password must have signed in within ten minutes.
    func reauthenticate(_ session: AccountSession, password: String) async throws {
        let account = session.account
        if let hash = account.passwordHash {
            // A separate limit, which strangers can't exhaust.
            let limits = [limit("current password \(hash)", to: 10, minutes: 15)]
            let isCorrect = try await guess("password", of: account, from: session.visitor, within: limits) {
                try await withHasher(for: session.visitor) { try await $0.verify(password, against: hash) }
            }
            guard isCorrect else {
                throw AdminProblem(.forbidden, "Your current password is incorrect.")
            }
        } else if now > session.ticket.createdAt.advanced(by: .seconds(600)) {
            throw AdminProblem(.forbidden, "Sign in again to make this change.")
        }
    }
}

extension UserAccount {
    /// Revokes everything that was issued under the previous credentials.
    func revocations(except session: TicketID? = nil) -> [AccountWrite] {
        [Ticket.Kind.session, .challenge, .reset, .recovery, .emailChange].map {
            .revokeAll($0, email: email, except: session)
        }
    }
}
