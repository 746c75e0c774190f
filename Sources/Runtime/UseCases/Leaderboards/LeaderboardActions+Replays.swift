package import EventHistories
import Events
package import Leaderboards
import NodeCalls
import ShardModel

extension LeaderboardActions {
    /// Starts a replay, which replaces the leaderboard's previous one.
    package func startReplay(
        _ replay: Replay, from current: LeaderboardDefinition, by principal: Principal
    ) async throws {
        guard try principal.authorize(replay.key.id) == replay.key else {
            throw ServiceError.refused(.unknownLeaderboard)
        }
        let problems = current.draftProblems(of: replay.draft)
        guard problems.isEmpty else { throw ServiceError.refused(.invalidDefinition(problems)) }
        var replay = replay
        replay.current = current
        replay.progress.leaderboardCreatedAt = try await service.describe(replay.key).value.createdAt.milliseconds
        let ids = replay.progress.withoutUsers.compactMap(EventDocument.name(of:))
        let guests = try await links(of: principal).guests(of: ids, on: replay.key.id)
        replay.progress.withoutUsers = ids.map { EventDocument.text(of: guests[$0] ?? $0) }
        try await history().start(replay)
        await record("leaderboard.replay", replay.key.id, by: principal)
    }

    /// How the next adoption or undo would change what the review rules flag, in sentences.
    package func ruleWarnings(for replay: Replay, from current: LeaderboardDefinition) async throws -> [String] {
        let (old, new) = (current.columns[0], replay.draft.columns[0])
        if old.order == new.order, old.operator == new.operator { return [] }
        return try await reviewQueue.rules(of: replay.key).compactMap { $0.warning(replacing: old, with: new) }
    }

    /// The leaderboard's replay, provided that it has `replayID` if that is given.
    package func replay(_ replayID: String?, of id: String, by principal: Principal) async throws -> Replay {
        let key = try principal.authorize(id)
        _ = try await service.describe(key)
        guard let replay = try await history().replay(of: key), replay.id == replayID ?? replay.id else {
            throw ActionError.unknownReplay(replayID ?? "")
        }
        return replay
    }

    /// Adopts the rules of a replay, or returns to the previous ones. Idempotent.
    @discardableResult
    package func setAdopted(
        _ isAdopted: Bool, replay replayID: String? = nil, of id: String, by principal: Principal
    ) async throws -> Replay {
        let old = try await replay(replayID, of: id, by: principal)
        if old.progress.stage == .failed { throw ActionError.replayFailed(old.progress.problem ?? "") }
        if old.progress.hasSharedDraft == true, old.progress.isAdopted != isAdopted,
            let conflict = try await service.perform(.status, of: old)?.conflict
        {
            throw ActionError.replayFailed(conflict)
        }
        guard let new = try await history().exchange(old, isAdopted: isAdopted, at: clock.now()) else {
            throw ActionError.unknownReplay(old.id)
        }
        let endsAdopted = { (replay: Replay) in replay.progress.isAdopted != replay.progress.isExchanging }
        if endsAdopted(new) != endsAdopted(old) {
            await record(isAdopted ? "leaderboard.adopt-replay" : "leaderboard.undo-replay", id, by: principal)
        }
        return new
    }

    package func dropReplay(_ replayID: String? = nil, of id: String, by principal: Principal) async throws {
        try await service.dropReplay(replay(replayID, of: id, by: principal), in: history())
        await record("leaderboard.drop-replay", id, by: principal)
    }
}
