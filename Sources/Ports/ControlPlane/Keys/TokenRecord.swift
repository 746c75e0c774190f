package import Leaderboards

/// A stored member token, without the secret.
package struct TokenRecord: Hashable, Sendable {
    package var id: TokenID
    package var member: MemberID
    /// For people.
    package var name: String
    package var digest: KeyDigest
    /// The first characters of the token.
    package var hint: String
    package var createdAt: Timestamp
    package var expiresAt: Timestamp?
    package var revokedAt: Timestamp?
    /// The token that replaces this one.
    package var replacedBy: TokenID?
    /// The caller who created or rotated it, named as in the audit log. Nil if that isn't known.
    package var creator: String?
    /// The other members who may know the secret, in the order of their ids.
    package var sponsors: [MemberID] = []
    package var version: Int64 = 0

    package init(
        id: TokenID, member: MemberID, name: String, digest: KeyDigest, hint: String, createdAt: Timestamp,
        expiresAt: Timestamp? = nil, revokedAt: Timestamp? = nil, replacedBy: TokenID? = nil
    ) {
        self.id = id
        self.member = member
        self.name = name
        self.digest = digest
        self.hint = hint
        self.createdAt = createdAt
        self.expiresAt = expiresAt
        self.revokedAt = revokedAt
        self.replacedBy = replacedBy
    }

    package func isValid(at now: Timestamp) -> Bool {
        if let revokedAt, revokedAt <= now { return false }
        if let expiresAt, expiresAt <= now { return false }
        return true
    }
}
