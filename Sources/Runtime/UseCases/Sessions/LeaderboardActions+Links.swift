import ControlPlane
package import NodeCalls

extension LeaderboardActions {
    package func links(of principal: Principal) -> PlayerLinks { PlayerLinks(service, project: principal.project.text) }

    /// The logins that are linked to a guest, or the guest that a login is linked to.
    package func linkedIDs(of user: [UInt8], by principal: Principal) async throws -> [[UInt8]] {
        let roster = accounts(of: principal)
        if let guest = try await roster.guest(linkedTo: user) { return [guest] }
        return try await roster.links(of: user).map { Array($0.utf8) }
    }
}
