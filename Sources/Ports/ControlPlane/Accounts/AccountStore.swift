package import Leaderboards

/// The control database's accounts, tickets and attempt counters.
///
/// Removing a member, by any commit, unlinks their account and deletes their tickets for that tenant.
package protocol AccountStore: Sendable {
    func account(_ query: AccountQuery) async throws(ControlError) -> UserAccount?
    /// The linked members that aren't removed, the latest link first.
    func members(linkedTo account: AccountID) async throws(ControlError) -> [Member]
    /// Tickets that haven't expired, the most recently used first.
    func tickets(_ query: TicketQuery, at now: Timestamp) async throws(ControlError) -> [Ticket]

    /// Makes all writes in order, or none, and deletes expired tickets. Returns the revision.
    ///
    /// - Parameter note: may be nil if only tickets change, which then creates no revision
    func apply(_ writes: [AccountWrite], _ note: AuditNote?, at now: Timestamp) async throws(ControlError) -> Int64

    /// Counts an attempt against all limits. If any is exhausted, counts nothing and returns when to retry.
    func charge(_ limits: [AttemptLimit], at now: Timestamp) async throws(ControlError) -> Timestamp?
    func refund(_ limits: [AttemptLimit]) async throws(ControlError)
}

package enum AccountQuery: Sendable {
    case email(String)
    case member(MemberID)
    case identity(issuer: String, subject: String)
    /// An owner of a suspended tenant whose address is this one, apart from a `+tag`.
    case suspendedOwner(mailbox: String)
}

package enum TicketQuery: Sendable {
    case id(TicketID)
    case digest(String)
    case email(String, Ticket.Kind)
    case invitations(TenantID?)
}

package enum AccountWrite: Sendable {
    case control(ControlWrite)
    /// Inserts or replaces. Throws `.conflict` unless the version is the stored one.
    case save(UserAccount)
    /// Throws `.conflict` if the account has changed since it was read.
    case expect(UserAccount)
    /// Gives the account and its members a verified address. Of its tickets, only that session remains.
    case move(UserAccount, to: String, keeping: TicketID)
    /// Removes the account's members, and erases its address and credentials.
    case erase(UserAccount)
    case link(MemberID, to: AccountID)
    case issue(Ticket)
    /// Deletes a ticket. Throws `.conflict` if it is gone, so only one of two simultaneous uses succeeds.
    case consume(TicketID)
    case renew(TicketID, until: Timestamp)
    case revoke(TicketID)
    case revokeAll(Ticket.Kind, email: String, except: TicketID? = nil)
}

/// At most `count` attempts in a window that begins with the first one.
package struct AttemptLimit: Sendable {
    package let key: String
    package let count: Int
    package let window: Duration

    package init(key: String, count: Int, window: Duration) {
        self.key = key
        self.count = count
        self.window = window
    }
}
