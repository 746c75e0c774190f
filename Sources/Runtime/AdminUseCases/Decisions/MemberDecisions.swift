import ControlPlane
import Formats
import Leaderboards
import UseCases

/// A tenant with members always has an owner, and only owners decide about owners.
extension Member {
    /// - Parameter existing: all members of the tenant, including removed ones
    static func add(
        _ email: String, _ role: Role, id: MemberID, to tenant: Tenant, existing: [Member],
        by administrator: Administrator,
        at now: Timestamp
    ) throws(AdminProblem) -> Change<Member> {
        try administrator.check(role == .owner ? .own : .manage, in: tenant.id)
        try tenant.checkNotDeleted()
        if role != .owner, !existing.contains(where: { $0.isOwner }) {
            throw AdminProblem(.lastOwner, "The first member of a tenant must be an owner.")
        }
        let detail = "\(email) as \(role.rawValue)"
        // A removed member returns with the old id, which still has the address.
        if var known = existing.first(where: { $0.email == email }) {
            guard known.isRemoved else { throw AdminProblem(.exists, "\(email) is already member \(known.id).") }
            known.isRemoved = false
            known.role = role
            return Change("member.add", known, of: tenant.id, detail: detail)
        }
        let member = Member(id: id, tenant: tenant.id, email: email, role: role, createdAt: now)
        return Change("member.add", member, of: tenant.id, writes: [.insert(.member(member))], detail: detail)
    }

    func withRole(
        _ role: Role, in tenant: Tenant, existing: [Member], sponsored: [TokenRecord], by administrator: Administrator,
        at now: Timestamp
    ) throws(AdminProblem) -> Change<Member> {
        try administrator.check(isOwner || role == .owner ? .own : .manage, in: self.tenant)
        try checkNotRemoved()
        guard role != self.role else { return .none(self) }
        var member = self
        member.role = role
        let ending = Sponsorships(members: existing, tokens: sponsored).tokensEnding(when: id, becomes: role).map(
            \.token)
        return Change(
            "member.set_role", member, of: self.tenant,
            writes: try writes(member, in: tenant, existing: existing) + ending.revocations(at: now),
            detail: "\(email): \(self.role.rawValue) → \(role.rawValue)" + ending.auditDetail)
    }

    /// - Parameter tokens: the member's tokens. They are revoked, so that none is valid if the member returns.
    func removed(
        from tenant: Tenant, existing: [Member], tokens: [TokenRecord], sponsored: [TokenRecord],
        by administrator: Administrator, at now: Timestamp
    ) throws(AdminProblem) -> Change<Member> {
        if administrator != self.administrator { try administrator.check(isOwner ? .own : .manage, in: self.tenant) }
        guard !isRemoved else { return .none(self) }
        var member = self
        member.isRemoved = true
        let ending = Sponsorships(members: existing, tokens: sponsored).tokensEnding(when: id, becomes: nil).map(
            \.token)
        return Change(
            "member.remove", member, of: self.tenant,
            writes: try writes(member, in: tenant, existing: existing) + (tokens + ending).revocations(at: now),
            detail: email + ending.auditDetail)
    }

    func checkMayLeave(_ tenant: Tenant, existing: [Member]) throws(AdminProblem) {
        try checkNotSuspendedOwner(of: tenant, toDo: "leave \(tenant.name)")
        guard isOwner, !existing.contains(where: { $0.isOwner && $0.id != id }) else { return }
        throw AdminProblem(
            .lastOwner,
            "You're the only owner of \(tenant.name). Make another member an owner or delete the studio first.")
    }

    /// Guards what would free the owner's address for a new sign-up.
    func checkNotSuspendedOwner(of tenant: Tenant, toDo action: String) throws(AdminProblem) {
        if isOwner, tenant.status == .suspended { throw .ownsSuspendedStudio(cannot: action) }
    }

    private var isOwner: Bool { role == .owner && !isRemoved }

    private func writes(
        _ new: Member, in tenant: Tenant, existing: [Member]
    ) throws(AdminProblem) -> [ControlWrite] {
        guard isOwner, !new.isOwner else { return [.replace(.member(new))] }
        guard existing.contains(where: { $0.isOwner && $0.id != id }) else {
            throw AdminProblem(.lastOwner, "\(email) is the only owner. Make another member an owner first.")
        }
        // Replacing the tenant makes one of two simultaneous requests fail, so that the last two owners can't both
        // leave.
        return [.replace(.member(new)), .replace(.tenant(tenant))]
    }
}

extension [TokenRecord] {
    fileprivate func revocations(at now: Timestamp) -> [ControlWrite] {
        filter { $0.isValid(at: now) }.map { .replace(.token($0.ended(at: now))) }
    }

    fileprivate var auditDetail: String { isEmpty ? "" : ", which revokes " + map(\.id.text).joined(separator: ", ") }
}
