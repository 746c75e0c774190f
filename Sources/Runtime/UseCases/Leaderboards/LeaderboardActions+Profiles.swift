import ControlPlane
import NameRules
package import NodeCalls
package import ShardModel
import Tenancy

/// Players' display names.
extension LeaderboardActions {
    /// Removes a player's name, and keeps them from using it again.
    package func resetName(of user: [UInt8], by principal: Principal) async throws {
        try principal.authorizeAllLeaderboards()
        let project = principal.project.text
        defer { names.invalidate([user], in: project) }
        try await audited("player.reset-name", nil, player: user, by: principal, if: { $0 }) {
            try await service.apply(NameRemovalRequest(.reset, of: user, in: project)).value.value
        }
    }

    /// Sets a name in spite of blocked words, and undoes the player's resets.
    package func forceName(_ change: NameChange, by principal: Principal) async throws -> NamingOutcome {
        try principal.authorizeAllLeaderboards()
        return try await audited("player.rename", nil, player: change.user, by: principal, if: { $0 == .done }) {
            try await setNames([change], in: principal.project.text, from: .moderator)[0]
        }
    }

    /// Sets names in order, by the project's rules. After an error, some may be set. The caller checks permissions.
    package func setNames(_ changes: [NameChange], in project: String, from source: NameSource)
        async throws(ServiceError) -> [NamingOutcome]
    {
        let policy = gatekeeper.namePolicy(of: ProjectID(unchecked: project))
        var outcomes = [NamingOutcome](repeating: .blocked, count: changes.count)
        let allowed = changes.indices.filter { index in
            source == .moderator || changes[index].name.map(policy.blockedWords.blocks) != true
        }
        for start in stride(from: 0, to: allowed.count, by: NamingRequest.countMax) {
            let indices = allowed[start...].prefix(NamingRequest.countMax)
            let batch = indices.map { changes[$0] }
            let request = NamingRequest(batch, in: project, from: source, areUnique: policy.isUnique)
            let results = try await service.apply(request).value
            for (index, outcome) in zip(indices, results) { outcomes[index] = outcome }
            names.invalidate(indices.filter { outcomes[$0] == .done }.map { changes[$0].user }, in: project)
        }
        return outcomes
    }
}
