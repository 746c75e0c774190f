package import ControlPlane
import Formats
import Leaderboards
import Logging
import UseCases

/// A new single-use link. `path` and `url` are nil if it was mailed; otherwise the caller passes it on.
package struct IssuedLink: Sendable {
    package let ticket: Ticket
    package var path: String?
    package var url: String?
}

/// The page that a link opens, and the message that carries it.
struct LinkMail {
    let page: String
    let subject: String
    let request: String

    // Anyone can cause this message, so it contains none of their text.
    static let signUp = LinkMail(
        page: "/join", subject: "Verify your e-mail address for Laurel",
        request: "Open this link to verify your address and finish signing up:")
    static let verification = LinkMail(
        page: "/verify", subject: "Verify your e-mail address for Laurel",
        request: "Open this link to verify your address:")
    static let reset = LinkMail(
        page: "/reset", subject: "Reset your Laurel password", request: "Open this link to choose a new password:")

    static func invitation(to studio: String, as role: Member.Role) -> LinkMail {
        LinkMail(
            page: "/join", subject: "Your invitation to \(studio) on Laurel",
            request: "You are invited to join \"\(studio)\" on Laurel as \(role.rawValue). Open this link to accept:")
    }

    func text(url: String, ticket: Ticket) -> String {
        let hours = (ticket.expiresAt.milliseconds - ticket.createdAt.milliseconds) / 3_600_000
        let period = hours <= 1 ? "an hour" : hours >= 48 ? "\(hours / 24) days" : "\(hours) hours"
        return """
            \(request)

            \(url)

            The link works once and expires in \(period). If you didn't expect this message, you can ignore it.
            """
    }
}

extension Accounts {
    /// Stores a link in place of the address's previous one, and mails it if possible.
    func issue(
        _ kind: Ticket.Kind, to email: String, _ mail: LinkMail, _ note: AuditNote? = nil,
        configure: (inout Ticket) -> Void = { _ in }
    ) async throws -> IssuedLink {
        var (ticket, code) = newTicket(kind, for: email)
        ticket.isMailed = sendsMail
        configure(&ticket)
        let previous = try await tickets(.email(email, kind)).filter { $0.tenant == ticket.tenant }
        try await commit(previous.map { .revoke($0.id) } + [.issue(ticket)], note)
        let path = "\(mail.page)?code=\(code)"
        let url = hooks.dashboardURL() + path
        guard ticket.isMailed, let mailer = hooks.mailer else {
            return IssuedLink(ticket: ticket, path: path, url: url)
        }
        var message = Mail(to: email, subject: mail.subject, text: mail.text(url: url, ticket: ticket))
        // Strangers choose the recipients of sign-ups, so those have one share together.
        message.payer = kind == .signUp ? "sign-ups" : ticket.tenant.map { "tenant \($0)" }
        message.isLink = true
        try await administration.reading { try await mailer.send(message) }
        return IssuedLink(ticket: ticket)
    }

    /// Tells a person that their credentials have changed. The change stands even if this fails.
    func notify(_ account: UserAccount, _ change: String, idempotencyKey: String? = nil) async {
        let text = """
            \(change)

            If this wasn't you, reset your password at \(hooks.dashboardURL())/sign-in, review your tokens on the \
            Account page, and tell the service's operator.
            """
        do {
            if sendsMail, idempotencyKey == nil {
                try await charge([limit("notices \(account.id)", to: 50, minutes: 24 * 60)])
            }
            try await hooks.mailer?.send(
                Mail(
                    to: account.email, subject: "Security notice from Laurel", text: text,
                    idempotencyKey: idempotencyKey))
        } catch {
            administration.hooks.logger.warning("can't queue a security notice for \(account.id): \(error)")
        }
    }

    func checkSendsMail() throws {
        guard sendsMail else {
            throw AdminProblem(.notPossible, "This service doesn't send mail. Contact its operator.")
        }
    }

    package func sendVerification(_ session: AccountSession) async throws {
        try checkSendsMail()
        try await chargeMail(.verification, to: session.account.email, from: session.visitor)
        _ = try await issue(.verification, to: session.account.email, .verification)
    }

    /// Requires the session, so that the mailbox's owner can't be tricked into verifying somebody else's account.
    package func verifyEmail(_ code: String, _ session: AccountSession) async throws {
        var account = session.account
        guard let ticket = try await ticket(code, of: .verification), ticket.email == account.email else {
            throw AdminProblem.deadLink
        }
        account.isVerified = true
        try await commit([.consume(ticket.id), .save(account)], note("account.verify", by: session.member))
    }
}
