import ControlPlane
import Leaderboards
import Synchronization

/// A store in which every address has an account, and a session in the tenant `acme`. It only counts writes.
final class FakeAccounts: AccountStore, CredentialHasher {
    static let ticketID = TicketID(unchecked: "tkt_1")
    let writeCount = Mutex(0)

    func account(_ query: AccountQuery) -> UserAccount? {
        guard case .email(let email) = query else { return nil }
        return UserAccount(id: AccountID(unchecked: "acc_1"), email: email, createdAt: Office.start)
    }

    func tickets(_ query: TicketQuery, at now: Timestamp) -> [Ticket] {
        let kind: Ticket.Kind
        switch query {
        case .id(Self.ticketID): kind = .invitation
        case .email(_, .session): kind = .session
        default: return []
        }
        var ticket = Ticket(
            id: Self.ticketID, kind: kind, digest: "", email: "viewer@example.com", createdAt: now, expiresAt: now)
        (ticket.tenant, ticket.role) = (TenantID("acme"), .viewer)
        return [ticket]
    }

    func apply(_ writes: [AccountWrite], _ note: AuditNote?, at now: Timestamp) -> Int64 {
        writeCount.withLock { $0 += writes.count }
        return 0
    }

    func members(linkedTo account: AccountID) -> [Member] { [] }
    func charge(_ limits: [AttemptLimit], at now: Timestamp) -> Timestamp? { nil }
    func refund(_ limits: [AttemptLimit]) {}

    // The admin API never handles passwords.
    func hash(_ password: String, salt: [UInt8]) -> String { "" }
    func verify(_ password: String, against hash: String) -> Bool { false }
    func entropyBits(of password: String) -> Double { 0 }
    func hmacSHA1(of message: [UInt8], key: [UInt8]) -> [UInt8] { [] }
}
