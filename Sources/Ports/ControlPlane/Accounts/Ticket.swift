package import Leaderboards

/// An expiring secret that was handed to a person: a session's cookie, or the code of a single-use link.
///
/// Only its digest is stored. Backups omit tickets, so a restore can't revive one that was used or revoked.
package struct Ticket: Hashable, Sendable {
    package let id: TicketID
    package let kind: Kind
    package let digest: String
    package let email: String
    package var createdAt: Timestamp
    package var expiresAt: Timestamp
    /// A session's last activity.
    package var usedAt: Timestamp
    /// The tenant that a session acts for, or that an invitation leads to. Nil if there is none yet.
    package var tenant: TenantID?
    package var role: Member.Role?
    /// The tenant's name.
    package var studio: String?
    package var plan: PlanID?
    /// Nil for the operator.
    package var inviter: MemberID?
    /// The sponsors of the token that the inviter used.
    package var sponsors: [MemberID] = []
    /// Whether only the mailbox has received the code, so that using it verifies the address.
    package var isMailed = false
    /// The client that signed in.
    package var address = ""
    package var userAgent = ""

    package enum Kind: String, Hashable, Sendable, CaseIterable {
        case session
        /// A sign-in that still needs its second factor.
        case challenge
        case invitation
        case signUp = "sign_up"
        case verification
        /// Belongs to the account's current address. Its code ends in the new one.
        case emailChange = "email_change"
        case reset
        /// The operator's reset, which also removes the second factor.
        case recovery
    }

    package init(id: TicketID, kind: Kind, digest: String, email: String, createdAt: Timestamp, expiresAt: Timestamp) {
        self.id = id
        self.kind = kind
        self.digest = digest
        self.email = email
        self.createdAt = createdAt
        self.expiresAt = expiresAt
        usedAt = createdAt
    }
}

package struct TicketID: RecordID {
    package static let prefix = "tkt_"
    package let text: String
    package init(unchecked text: String) { self.text = text }
}
