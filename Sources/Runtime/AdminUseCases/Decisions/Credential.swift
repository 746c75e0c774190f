import ControlPlane
package import Leaderboards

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
