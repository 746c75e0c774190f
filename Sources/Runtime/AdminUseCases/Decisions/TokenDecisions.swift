import ControlPlane
import Formats
import Leaderboards
import UseCases

/// The random parts of a new token, made before the decision.
struct TokenMaterial {
    var id: TokenID
    var token: MemberToken
    var digest: KeyDigest
}

/// A token gives all rights of its member. So the right to make a token for a member is the same as the right to give
/// somebody the member's role. Members may read, rotate and revoke their own tokens, but not create more. No token
/// gets its holder one that expires later, and `Sponsorships` has the rule for tokens that others create.
extension TokenRecord {
    /// How many valid tokens a member may have, not counting replaced ones.
    static let countMax = 20

    /// - Parameter existing: all tokens of the member
    static func create(
        name: String, expiresAt: Timestamp?, _ material: TokenMaterial, for member: Member, of tenant: Tenant,
        existing: [TokenRecord], _ call: AdminCall, at now: Timestamp
    ) throws(AdminProblem) -> Change<TokenRecord> {
        try call.administrator.check(member.rightToManage, in: tenant.id)
        try tenant.checkNotDeleted()
        try member.checkNotRemoved()
        try checkFuture(expiresAt, after: now)
        let limit = call.expiryLimit(for: member.id)
        if let limit, let expiresAt, expiresAt > limit {
            throw AdminProblem(
                invalid: "expires_at",
                "Your new token can't outlast the one that you are using, which expires at \(limit).")
        }
        let count = existing.count { $0.isValid(at: now) && $0.replacedBy == nil }
        guard count < countMax else {
            throw AdminProblem(.tooManyTokens, "\(member.email) has \(count) valid tokens: revoke one first.")
        }
        let record = try TokenRecord(material, named: name, for: member, until: expiresAt ?? limit, call, at: now)
        // Replacing the member makes one of two simultaneous requests fail. So two of them can't both take the last
        // place, and no token is made while the member is removed.
        return Change(
            "token.create", record, of: tenant.id, writes: [.insert(.token(record)), .replace(.member(member))],
            detail: "\(record.summary) for \(member.email)")
    }

    /// Makes a new token with the same name. This one stays valid for `overlapSeconds`. If it expires, the new one has
    /// the same lifetime, or the same expiry if its holder rotates it.
    func rotated(
        to material: TokenMaterial, overlapSeconds: Int64, of member: Member, _ call: AdminCall, at now: Timestamp
    ) throws(AdminProblem) -> Change<TokenRecord> {
        try call.administrator.checkTokens(of: member)
        try member.checkNotRemoved()
        try checkValid(at: now)
        let limits = [call.isFrom(member.id) ? expiresAt : successorExpiry(at: now), call.expiryLimit(for: member.id)]
        let record = try TokenRecord(
            material, named: name, for: member, until: limits.compactMap(\.self).min(), call, at: now)
        let old = replaced(by: material.id, overlapSeconds: overlapSeconds, at: now)
        var change = Change(
            "token.rotate", record, of: member.tenant, writes: [.insert(.token(record)), .replace(.token(old))],
            detail: "\(id) → \(record.id) for \(member.email), the old one until \(old.expiresAt!)")
        change.target = id.text
        return change
    }

    /// At once and for good.
    func revoked(
        of member: Member, by administrator: Administrator, at now: Timestamp
    ) throws(AdminProblem) -> Change<TokenRecord> {
        try administrator.checkTokens(of: member)
        let detail = "'\(name)' of \(member.email)"
        return changed("token.revoke", of: member.tenant, detail: detail) { $0.revokedAt = revokedAt ?? now }
    }

    /// The same token, revoked.
    func ended(at now: Timestamp) -> TokenRecord {
        var record = self
        record.revokedAt = now
        return record
    }

    private init(
        _ material: TokenMaterial, named name: String, for member: Member, until expiry: Timestamp?, _ call: AdminCall,
        at now: Timestamp
    ) throws(AdminProblem) {
        self.init(
            id: material.id, member: member.id, name: name, digest: material.digest, hint: material.token.hint,
            createdAt: now, expiresAt: expiry)
        creator = call.administrator.text
        sponsors = try call.sponsors(ofTokenFor: member.id)
    }

    private func checkValid(at now: Timestamp) throws(AdminProblem) {
        if let revokedAt { throw AdminProblem(.tokenEnded, "Token \(id) was revoked at \(revokedAt).") }
        if !isValid(at: now) { throw AdminProblem(.tokenEnded, "Token \(id) expired at \(expiresAt!).") }
        if let replacedBy { throw AdminProblem(.tokenEnded, "Token \(id) was already replaced by \(replacedBy).") }
    }

    private var summary: String { expiresAt.map { "'\(name)', until \($0)" } ?? "'\(name)'" }
}

extension Administrator {
    /// Throws unless the caller may read, rotate and revoke a member's tokens.
    func checkTokens(of member: Member) throws(AdminProblem) {
        if case .member(member.id, of: member.tenant, _) = self { return }
        try check(member.rightToManage, in: member.tenant)
    }
}

extension Member {
    /// The right that is needed to change a member of this role.
    var rightToManage: Right { role == .owner ? .own : .manage }

    func checkNotRemoved() throws(AdminProblem) {
        if isRemoved { throw AdminProblem(.unknownMember, "Member \(id) was removed.") }
    }
}

/// Throws unless the expiry is in the future.
func checkFuture(_ expiry: Timestamp?, after now: Timestamp) throws(AdminProblem) {
    if let expiry, expiry <= now { throw AdminProblem(field: "expires_at", "It must be in the future.") }
}
