package import ControlPlane
import Formats
package import UseCases

extension Accounts {
    /// The session continues in another tenant, or in none.
    package func leave(_ id: TenantID, _ session: AccountSession) async throws {
        let memberships = try await memberships(of: session)
        guard let (member, tenant) = memberships.first(where: { $0.tenant.id == id }) else {
            throw AdminProblem(unknown: id)
        }
        if let obstacle = try await obstacle(for: member, leaving: tenant) { throw obstacle }
        if session.ticket.tenant == id {
            try await move(session, to: memberships.first { $0.tenant.id != id && $0.tenant.status == .active }?.member)
        }
        try await administration.leave(id, AdminCall(member.administrator))
    }

    /// One for each tenant that the account can't leave.
    package func obstaclesToDeletion(_ session: AccountSession) async throws -> [AdminProblem] {
        var obstacles: [AdminProblem] = []
        for (member, tenant) in try await memberships(of: session) {
            if let obstacle = try await obstacle(for: member, leaving: tenant) { obstacles.append(obstacle) }
        }
        return obstacles
    }

    /// Leaves each tenant and then erases the account. After a failure in between, the session can try again.
    package func deleteAccount(password: String, _ session: AccountSession) async throws {
        try await reauthenticate(session, password: password)
        if let obstacle = try await obstaclesToDeletion(session).first { throw obstacle }
        try await move(session, to: nil)
        for (member, tenant) in try await memberships(of: session) {
            try await administration.leave(tenant.id, AdminCall(member.administrator))
        }
        try await commit([.erase(session.account)], note("account.delete", by: session.account, as: nil))
        await administration.hooks.didChange()
        await notify(session.account, "Your Laurel account was permanently deleted.", isFinal: true)
    }

    private func obstacle(for member: Member, leaving tenant: Tenant) async throws -> AdminProblem? {
        let members = try await administration.reading { try await administration.allMembers(of: tenant.id) }
        do { try member.checkMayLeave(tenant, existing: members) } catch { return error }
        return nil
    }
}
