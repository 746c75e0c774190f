import Admission
import ControlPlane
import Formats
import Leaderboards
import NameRules
package import NodeCalls
package import ShardModel
package import Tenancy

/// Players' profiles.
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

    /// Removes a player's country, avatar and tag. An anonymous player stays anonymous.
    package func resetProfile(of user: [UInt8], by principal: Principal) async throws {
        try principal.authorizeAllLeaderboards()
        var change = ProfileChange(user: user)
        change.fields = ProfileFields(country: "", avatar: "", tag: "")
        try await audited("player.reset-profile", nil, player: user, by: principal) {
            _ = try await setNames([change], in: principal.project.text, from: .moderator)
        }
    }

    /// Sets a name in spite of blocked words, and undoes the player's resets.
    package func forceName(_ change: ProfileChange, by principal: Principal) async throws -> NamingOutcome? {
        try principal.authorizeAllLeaderboards()
        return try await audited("player.rename", nil, player: change.user, by: principal, if: { $0 == .done }) {
            try await setNames([change], in: principal.project.text, from: .moderator)[0]
        }
    }

    /// Makes `metadata.name` the name of each player whose score wasn't refused, if the project asks for that.
    ///
    /// The scores are durable by now, so a name that can't be set doesn't fail them. The player's next score retries.
    ///
    /// - Parameter caller: nil for the dashboard
    /// - Returns: the answers, with their `nameFailure`
    package func adoptNames(
        from batch: SubmissionBatch, _ answers: [SubmissionAnswer], project: String, by caller: Caller?, isImport: Bool
    ) async -> [SubmissionAnswer] {
        guard gatekeeper.namePolicy(of: ProjectID(unchecked: project)).isFromMetadata else { return answers }
        var (answers, wanted) = (answers, [(index: Int, user: [UInt8], text: String)]())
        for (index, submission) in batch.submissions.enumerated() where !submission.metadata.isEmpty {
            guard case .success(let outcome) = answers[index].outcome, !outcome.isReplay else { continue }
            if case .refused = outcome.status { continue }
            let user = Array(batch.text(submission.user))
            let metadata = batch.text(submission.metadata).withUnsafeBytes {
                try? JSONValue($0, allowsRepeatedNames: true)
            }
            switch metadata?["name"] ?? .null {
            case .null: break
            case .string(let text) where !user.contains(0): wanted.append((index, user, text))
            default: answers[index].nameFailure = .invalid
            }
        }
        var current = await names.names(of: wanted.map(\.user), in: project)
        var changes: [ProfileChange] = []
        // Places in `changes`: of each player's latest, and of the one that each score depends on.
        var (latest, places) = ([[UInt8]: Int](), [Int: Int]())
        for (index, user, text) in wanted {
            do throws(NameFailure) {
                if let name = try newName(text, replacing: current[user], in: project, by: caller) {
                    (current[user], latest[user]) = (name.text, changes.count)
                    changes.append(ProfileChange(user: user, name: name))
                }
                places[index] = latest[user]
            } catch {
                answers[index].nameFailure = error
            }
        }
        if changes.isEmpty { return answers }
        let adopt: @Sendable () async -> [NameFailure?]? = { [changes] in
            do throws(ServiceError) {
                return try await setNames(
                    changes, in: project, from: .metadata, accountGeneration: batch.accountGeneration,
                    sender: batch.sender
                ).map { outcome -> NameFailure? in if let outcome { outcome.failure } else { .invalid } }
            } catch {
                switch error {
                case .refused(.planLimit), .refused(.shareUsed):
                    return Array(repeating: .planLimit, count: changes.count)
                default: return nil
                }
            }
        }
        // An import has no next score to retry with, so it waits as long as it takes.
        let isPatient = isImport || changes.count > NamingRequest.countMax
        let failures = isPatient ? await adopt() : await names.attempt(in: project, adopt)
        for (index, place) in places {
            answers[index].nameFailure = if let failures { failures[place] } else { .unavailable }
        }
        return answers
    }

    /// Checks a name from metadata like one that is set directly. Nil if the player already has it.
    private func newName(_ text: String, replacing old: String?, in project: String, by caller: Caller?)
        throws(NameFailure) -> Nickname?
    {
        if text == old { return nil }
        guard let name = try? Nickname(text) else { throw .invalid }
        if name.text == old { return nil }
        if let caller, caller.userName == nil, !caller.seesAllLeaderboards { throw .forbidden }
        // The filter has seen the metadata, but not the normalized name.
        if let filter = gatekeeper.filter(of: ProjectID(unchecked: project)),
            name.spellings.contains(where: { gatekeeper.refusal(of: $0, as: .user, by: filter) != nil })
        {
            throw .filtered
        }
        return name
    }

    /// Changes profiles in order, by the project's rules. After an error, some may be set. The caller checks permissions.
    ///
    /// - Returns: nil for a name that the shard's owner refuses because it runs an older version
    package func setNames(
        _ changes: [ProfileChange], in project: String, from source: NameSource, accountGeneration: Int? = nil,
        sender: Sender? = nil
    )
        async throws(ServiceError) -> [NamingOutcome?]
    {
        let policy = gatekeeper.namePolicy(of: ProjectID(unchecked: project))
        let hasDetails = changes.contains { !$0.fields.isEmpty || !$0.setsName }
        func send<Change: LeaderboardChange>(_ request: Change) async throws(ServiceError) -> Change.Answer {
            try await service.apply(request, accountGeneration: accountGeneration, sender: sender).value
        }
        var outcomes = [NamingOutcome?](repeating: .blocked, count: changes.count)
        let allowed = changes.indices.filter { index in
            source == .moderator || changes[index].name.map(policy.blockedWords.blocks) != true
        }
        if allowed.contains(where: { changes[$0].fields.isAnonymous == true }) {
            try await names.prepareAnonymity(in: project)
        }
        let countMax = hasDetails ? ProfileRequest.countMax : NamingRequest.countMax
        var pending: [[Int]] = allowed.chunks(of: countMax).map { Array($0) }.reversed()
        while let indices = pending.popLast() {
            let batch = indices.map { changes[$0] }
            let renames = batch.map { NameChange(user: $0.user, name: $0.name) }
            do throws(ServiceError) {
                let results =
                    hasDetails
                    ? try await send(ProfileRequest(batch, in: project, from: source, areUnique: policy.isUnique))
                    : try await send(NamingRequest(renames, in: project, from: source, areUnique: policy.isUnique))
                for (index, outcome) in zip(indices, results) { outcomes[index] = outcome }
            } catch {
                guard error == .unreadableName else { throw error }
                // One name fails the whole request, so each is sent alone.
                if indices.count == 1 { outcomes[indices[0]] = nil } else { pending += indices.reversed().map { [$0] } }
            }
            let done = indices.filter { outcomes[$0] == .done }.map { changes[$0] }
            let anonymizes = done.contains { $0.fields.isAnonymous == true }
            names.invalidate(done.map(\.user), in: project, anonymizes: anonymizes)
        }
        return outcomes
    }
}

private typealias NameFailure = SubmissionAnswer.NameFailure

extension NamingOutcome {
    /// A name that was set directly or reset is meant to win over metadata.
    fileprivate var failure: NameFailure? {
        switch self {
        case .done, .overridden: nil
        case .taken: .taken
        case .blocked, .barred: .blocked
        }
    }
}
