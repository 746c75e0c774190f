import ControlPlane
import Formats
package import Leaderboards
import UseCases

/// An API key or a member's token: a secret that may expire, be revoked, or be replaced by a new one.
package protocol Credential {
    associatedtype ID

    var createdAt: Timestamp { get }
    var expiresAt: Timestamp? { get set }
    var revokedAt: Timestamp? { get }
    var replacedBy: ID? { get set }

    func isValid(at now: Timestamp) -> Bool
}

extension KeyRecord: Credential {}
extension TokenRecord: Credential {}

extension Credential {
    /// As answers show it.
    package func status(at now: Timestamp) -> String {
        if revokedAt != nil { return "revoked" }
        if !isValid(at: now) { return "expired" }
        return replacedBy == nil ? "active" : "replaced"
    }

    /// Limits the replaced credentials that still work to ten, or to one for each current credential.
    ///
    /// Simultaneous rotations can exceed that by one for each current credential. A rotation without an overlap needs
    /// no room, so a leaked secret can always be replaced.
    static func checkOverlap(among all: [Self], at now: Timestamp, or code: AdminCode) throws(AdminProblem) {
        let valid = all.filter { $0.isValid(at: now) }
        let count = valid.count { $0.replacedBy != nil }
        if count < max(10, valid.count - count) { return }
        let noun = code == .tooManyKeys ? "keys" : "tokens"
        throw AdminProblem(code, "\(count) replaced \(noun) still work. Revoke one, or let this one expire now.")
    }

    /// When a successor expires that is made now and has the same lifetime; nil if this one never expires.
    func successorExpiry(at now: Timestamp) -> Timestamp? {
        expiresAt.map { now.advanced(by: .milliseconds($0.milliseconds - createdAt.milliseconds)) }
    }

    /// The same record, replaced by a successor and valid for at most `overlapSeconds` more.
    func replaced(by successor: ID, overlapSeconds: Int64, at now: Timestamp) -> Self {
        var old = self
        old.replacedBy = successor
        let end = now.advanced(by: .seconds(overlapSeconds))
        old.expiresAt = min(expiresAt ?? end, end)
        return old
    }
}
