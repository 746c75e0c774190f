import ControlPlane
import Dashboard
import UseCases

/// The members of a tenant, as the admin API lets a visitor see and change them.
extension OpenDesk {
    func members(of tenant: TenantID, after id: MemberID?, limit: Int) async throws -> Listing<Member> {
        let found = try await collect(limit + 1, after: id) {
            try await administration.members(of: tenant, after: $0, limit: limit + 1, call)
        }
        return Listing(found, limit: limit) { $0.id.text }
    }

    func member(_ id: MemberID) async throws -> Member { try await ask { try await $0.member(id, call) } }

    func addMember(_ email: String, as role: Member.Role, to tenant: TenantID) async throws -> Member {
        try await ask { try await $0.addMember(email, as: role, to: tenant, call) }
    }

    func setRole(of id: MemberID, to role: Member.Role) async throws {
        _ = try await ask { try await $0.setRole(of: id, to: role, call) }
    }

    func removeMember(_ id: MemberID) async throws { _ = try await ask { try await $0.removeMember(id, call) } }

    func makeToken(named name: String, for id: MemberID) async throws -> String {
        try await ask { try await $0.createToken(NewToken(name: name), for: id, call).token.text }
    }
}
