import ControlPlane
import Formats
import UseCases

/// The outcome of a correct first factor.
package enum SignIn: Sendable {
    /// The value of the session's cookie.
    case session(String)
    case secondFactor(challenge: String)
}

/// A person whose address an identity provider has verified.
package typealias ExternalIdentity = (issuer: String, subject: String, email: String)

extension Accounts {
    package func signIn(email: String, password: String, from visitor: Visitor) async throws -> SignIn {
        let email = try normalized(email: email)
        let account = try await account(.email(email))
        guard try await isPassword(password, of: account, email: email, from: visitor), let account else {
            throw AdminProblem(.forbidden, "The email address or password is incorrect.")
        }
        return try await admit(account, from: visitor)
    }

    /// Without an invitation's code, a person who belongs to no tenant accepts their only invitation.
    package func signIn(_ identity: ExternalIdentity, invitation code: String? = nil, from visitor: Visitor)
        async throws -> SignIn
    {
        let account = try await account(for: identity)
        if let code {
            let ticket = try await pendingInvitation(code)
            guard ticket.email == account.email else {
                throw AdminProblem(.forbidden, "This invitation is for another email address.")
            }
            return try await admit(account, accepting: ticket, from: visitor)
        }
        let invitations = try await tickets(.email(account.email, .invitation))
        guard let ticket = invitations.first, try await memberships(of: account).isEmpty else {
            return try await admit(account, from: visitor)
        }
        // Otherwise a stranger's invitation could capture a new colleague.
        guard invitations.count == 1, signUpPolicy != .open else {
            if account.isStored { return try await admit(account, from: visitor) }
            throw AdminProblem(.forbidden, "Open the link in your invitation.")
        }
        return try await admit(account, accepting: ticket, from: visitor)
    }

    /// Finds or links the identity's account. A new one isn't stored until it joins a tenant.
    private func account(for identity: ExternalIdentity) async throws -> UserAccount {
        if let known = try await account(.identity(issuer: identity.issuer, subject: identity.subject)) { return known }
        let email = try normalized(email: identity.email)
        let existing = try await account(.email(email))
        var account = existing ?? UserAccount(id: administration.newID(), email: email, createdAt: now)
        guard account.issuer != identity.issuer else {
            throw AdminProblem(.forbidden, "This address is linked to another user of the identity provider.")
        }
        // Somebody else may have registered an unverified address.
        let revocations = account.isVerified ? [] : account.revocations()
        if !account.isVerified { account.passwordHash = nil }
        (account.issuer, account.subject, account.isVerified) = (identity.issuer, identity.subject, true)
        guard existing != nil else { return account }
        account.version = try await commit([.save(account)] + revocations, note("account.link", by: account))
        await notify(account, "Your account was linked to single sign-on at \(identity.issuer).")
        return account
    }

    /// Continues after the first factor. If there is a second one, the challenge carries the invitation's ID until then.
    func admit(_ account: UserAccount, accepting invitation: Ticket? = nil, from visitor: Visitor) async throws
        -> SignIn
    {
        guard account.hasSecondFactor else {
            return .session(try await finishSignIn(account, accepting: invitation, from: visitor))
        }
        let (ticket, code) = newTicket(
            .challenge, for: account.email, suffix: invitation.map { ".\($0.id.text)" } ?? "")
        try await commit([.expect(account), .issue(ticket)])
        return .secondFactor(challenge: code)
    }

    func pendingInvitation(ofChallenge code: String) async throws -> Ticket? {
        guard let id = code.split(separator: ".").dropFirst().first else { return nil }
        return try await pendingInvitation(.id(TicketID(unchecked: String(id))))
    }

    /// Continues after the last factor, and returns the session's cookie.
    ///
    /// - Parameter writes: use up that factor
    func finishSignIn(
        _ account: UserAccount, accepting invitation: Ticket?, from visitor: Visitor, with writes: [AccountWrite] = []
    ) async throws -> String {
        guard let invitation else { return try await startSession(account, from: visitor, with: writes) }
        return try await startSession(join(invitation, as: account, with: writes), from: visitor)
    }
}
