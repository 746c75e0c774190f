import ControlPlane
import Cryptography
import Formats
import UseCases

extension Accounts {
    /// Mails the link whether or not the address is taken, so only its mailbox can find that out.
    package func requestEmailChange(
        to email: String, password: String, _ session: AccountSession, from visitor: Visitor
    )
        async throws
    {
        try checkSendsMail()
        let (account, email) = (session.account, try normalized(email: email))
        guard email != account.email else {
            throw AdminProblem(invalid: "email", "This is already your email address.")
        }
        try await reauthenticate(session, password: password)
        _ = try await movableMembers(of: account)
        try await charge([limit("email changes \(account.id)", to: 10, minutes: 24 * 60)])
        try await chargeMail(.emailChange, to: email, from: visitor)
        _ = try await issue(.emailChange, to: account.email, .emailChange, newAddress: email)
        await notify(account, "We received a request to change your account's email address to \(email).")
    }

    /// Returns the new address without using the link up.
    package func checkEmailChange(_ code: String, _ session: AccountSession) async throws -> String {
        try await pendingEmailChange(code, session).email
    }

    /// Ends the other sessions and all links. Requires the session, so that a mistyped address gives no account away.
    package func changeEmail(_ code: String, _ session: AccountSession) async throws {
        let (ticket, email) = try await pendingEmailChange(code, session)
        let members = try await movableMembers(of: session.account)
        let action = "account.change-email"
        do {
            try await commit(
                [.consume(ticket.id), .move(session.account, to: email, keeping: session.id)], note(action, by: session)
            )
        } catch let problem as AdminProblem where problem.code == .exists {
            throw AdminProblem(.exists, "\(email) is already used by another account or by a member of your studio.")
        }
        await administration.hooks.didChange()
        await notify(session.account, "Your account's email address was changed to \(email).", isFinal: true)
        for member in members where member.id != session.member?.id { try await commit([], note(action, by: member)) }
    }

    private func pendingEmailChange(_ code: String, _ session: AccountSession) async throws
        -> (ticket: Ticket, email: String)
    {
        guard let ticket = try await ticket(code, of: .emailChange), ticket.email == session.account.email,
            let suffix = code.split(separator: ".").last, let email = bytes(ofBase64URL: String(suffix))
        else { throw AdminProblem.deadLink }
        return (ticket, String(decoding: email, as: UTF8.self))
    }

    private func movableMembers(of account: UserAccount) async throws -> [Member] {
        try await memberships(of: account).map { member, tenant in
            try member.checkNotSuspendedOwner(of: tenant, toDo: "change your email address")
            return member
        }
    }
}
