import ControlPlane
import Formats
import Leaderboards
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
            try await service.apply(NameRemovalRequest(.reset, of: user, in: project)).value
        }
        // An earlier release may have given a linked login a name of its own, so both are reset.
        if let guest = try await accounts(of: principal).guest(linkedTo: user) {
            try await resetName(of: guest, by: principal)
        }
    }

    /// Sets a name in spite of blocked words, and undoes the player's resets.
    package func forceName(_ change: NameChange, by principal: Principal) async throws -> NamingOutcome {
        try principal.authorizeAllLeaderboards()
        return try await audited("player.rename", nil, player: change.user, by: principal, if: { $0 == .done }) {
            try await setNames([change], in: principal.project.text, from: .moderator)[0]
        }
    }

    /// Makes `metadata.name` the name of each player whose score wasn't refused, if the project asks for that.
    ///
    /// The scores are durable by now, so a name that can't be set doesn't fail them. The player's next score retries.
    ///
    /// - Returns: for an import, how many names may be missing because storing them failed
    package func adoptNames(from batch: SubmissionBatch, _ answers: [SubmissionAnswer], project: String, isImport: Bool)
        async -> Int
    {
        guard gatekeeper.namePolicy(of: ProjectID(unchecked: project)).isFromMetadata else { return 0 }
        var wanted: [Profile] = []
        for (submission, answer) in zip(batch.submissions, answers) where !submission.metadata.isEmpty {
            guard case .success(let outcome) = answer.outcome, !outcome.isReplay else { continue }
            if case .refused = outcome.status { continue }
            let user = Array(batch.text(submission.user))
            let metadata = batch.text(submission.metadata).withUnsafeBytes {
                try? JSONValue($0, allowsRepeatedNames: true)
            }
            guard case .string(let name)? = metadata?["name"], !user.contains(0) else { continue }
            wanted.append(Profile(user: user, name: name))
        }
        var current = await names.names(of: wanted.map(\.user), in: project)
        let changes = wanted.compactMap { profile -> NameChange? in
            guard profile.name != current[profile.user], let name = try? Nickname(profile.name) else { return nil }
            let former = current.updateValue(name.text, forKey: profile.user)
            return former == name.text ? nil : NameChange(user: profile.user, name: name)
        }
        if changes.isEmpty { return 0 }
        let adopt: @Sendable () async -> [NamingOutcome]? = {
            try? await setNames(changes, in: project, from: .metadata)
        }
        // An import has no next score to retry with, so it waits as long as it takes.
        if isImport || changes.count > NamingRequest.countMax { return await adopt() == nil ? changes.count : 0 }
        _ = await names.attempt(in: project, adopt)
        return 0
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
        for indices in allowed.chunks(of: NamingRequest.countMax) {
            let batch = indices.map { changes[$0] }
            let request = NamingRequest(batch, in: project, from: source, areUnique: policy.isUnique)
            let results = try await service.apply(request).value
            for (index, outcome) in zip(indices, results) { outcomes[index] = outcome }
            names.invalidate(indices.filter { outcomes[$0] == .done }.map { changes[$0].user }, in: project)
        }
        return outcomes
    }
}
