package import Leaderboards
package import ShardModel

/// What a checkpoint knows about a replay, for a history that has forgotten it.
package struct StoredDraft: Sendable {
    package let id: String
    package let changedAt: Timestamp
    package let plan: DraftPlan
}

extension LeaderboardLoader {
    /// Loads the leaderboard, unless it can't have a draft.
    package func draft(of stored: StoredLeaderboard) throws(LoadError) -> StoredDraft? {
        // A draft expires, so its leaderboard always has due work.
        guard stored.nextDue != nil, stored.kind == .clientKey else { return nil }
        let leaderboard = try load(stored).leaderboard
        let replays = leaderboard.replays
        guard let state = replays.draft else { return nil }
        var plan = DraftPlan(rules: state.rules)
        (plan.adoptedAt, plan.changesResults) = (state.adoptedAt, state.changesResults)
        plan.users = leaderboard.users(in: Note.leftOutUsers)
        if state.hasExclusion, let exclusion = (state.isAdopted ? replays.exclusions : state.exclusions).last {
            (plan.until, plan.builds) = (exclusion.until, exclusion.builds)
        }
        return StoredDraft(id: state.id, changedAt: state.changedAt, plan: plan)
    }
}
