import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import Telemetry

// How any call about a leaderboard runs on its shard.
extension ShardActor {
    func apply<Change: LeaderboardChange>(
        _ change: Change
    ) async throws(ServiceError) -> Positioned<Change.Answer> {
        guard Change.isDeletion else { return try await applyWhenThereIsRoom(change) }
        let trashed = change is TrashPurgeRequest ? nil : change.key
        return try await withRoomToDelete(trashed) { () async throws(ServiceError) in
            try await applyWhenThereIsRoom(change)
        }
    }

    private func applyWhenThereIsRoom<Change: LeaderboardChange>(
        _ change: Change
    ) async throws(ServiceError) -> Positioned<Change.Answer> {
        for _ in 0..<Self.attemptCountMax {
            if let answer = try await applyIfThereIsRoom(change) { return answer }
            // A step that only read leaves no record to wait for.
            if commits.hasRecord { try await awaitNextRecord() } else { await giveWay(for: change.key.project) }
        }
        throw .overloaded(retryAfter: 1)
    }

    /// Returns nil if the change was put off.
    private func applyIfThereIsRoom<Change: LeaderboardChange>(
        _ change: Change
    ) async throws(ServiceError) -> Positioned<Change.Answer>? {
        try await turn(of: change.key.project)
        try await awaitRoom(for: change.key.project)
        await outlastAnnouncement(of: change.key.project)
        await outlastHold(on: change.key)
        if (change as? TransactionStep)?.kind == .prepare { try await yieldToHoldWaiters(of: change.key) }
        try admitWrite(isDeletion: Change.isDeletion)
        var affected: [StoredLeaderboard] = []
        if let request = change as? UserRequest { affected = try await loadLeaderboards(affectedBy: request) }
        if let request = change as? RestoreStepRequest, let unpacked = try await unpacking(request) as? Change {
            return try await apply(unpacked)
        }
        while true {
            var missing = change.missing(in: shard, at: currentTime)
            addSnapshots(to: &missing) { $0 == change.key }
            if missing.isEmpty { break }
            try await load(missing)
            try admitWrite(isDeletion: Change.isDeletion)
        }
        if let request = change as? ClearRequest, try await !outlastScores(before: request) { return nil }
        try expect(change.key)
        try admitWaiter(of: change.key.project)
        if let request = change as? RestoreStepRequest { try expectKeys(of: request) }
        if change is TrashErasureRequest || change is AdoptionRequest { try expectNoneLeaving(change.key.project) }
        if let request = change as? UserRequest {
            try expectNoneLeaving(change.key.project)
            deferLeaders(of: affected, request)
        }
        let clock = environment.clock
        let done: Positioned<Change.Answer?> = try await write(Change.operation.rawValue, project: change.key.project) {
            shard, record throws(Refusal) in
            do throws(Refusal) {
                return try change.apply(to: shard, into: &record) { clock.randomNumber() }
            } catch {
                if record.isPutOff { return nil }
                throw error
            }
        }
        return done.value.map { Positioned($0, at: done.position) }
    }

    /// - Parameter options: in place of the question's own
    func answer<Question: LeaderboardQuestion>(
        _ question: Question, _ options: ReadOptions
    ) async throws(ServiceError) -> Positioned<Question.Answer> {
        try await turn(of: question.key.project, cost: question.cost)
        if Question.isForFollowers, options.ageMax == nil, takesFreshReads,
            let answer = try await answerAsFollower(question)
        {
            return answer
        }
        if let answer = Question.answerFromDescription, let description = try await describeStored(question.key) {
            return description.map(answer)
        }
        if let requestKey = question.lookedUpKey { try await load(requestKey: requestKey, of: question.key) }
        var pins: [AnyObject] = []
        defer { withExtendedLifetime(pins) {} }
        func parts(_ shard: Shard, _ now: Timestamp) -> [MissingPiece] {
            question.missingLevels(in: shard, at: now, pins: &pins)
        }
        return try await answer(question.key, question.board, options, parts: parts) { shard, now throws(Refusal) in
            let timer = OperationTimer()
            defer { timer.end(Question.operation.rawValue, project: question.key.project) }
            return try question.answer(from: shard, at: now)
        }
    }

    /// The description of a leaderboard that is on disk only: the list of its pieces says all there is to say, however many members it
    /// has. Nil if it is in memory, or must be looked for there.
    private func describeStored(
        _ key: LeaderboardKey
    ) async throws(ServiceError) -> Positioned<LeaderboardDescription>? {
        try await admitRead(of: key.project)
        guard case .leaderboard(let stored)? = shard.missing(for: key).first, stored.key == key, stored.deadline == nil
        else { return nil }
        let loader = environment.loader(of: id)
        let description: LeaderboardDescription
        do throws(PieceTrouble) {
            description = try await onThread { () throws(LoadError) in try loader.description(of: stored) }
        } catch {
            // Loaded the usual way, its checkpoint is found to be damaged and the one before takes its place.
            return nil
        }
        guard !state.isReloading, shard.isMissing(.leaderboard(stored)) else { return nil }
        guard KeyKind(key, description.definition).isAddressable else { throw .refused(.unknownLeaderboard) }
        if shard.mayCountHidden(description) { return nil }
        return try await read(key, relaxed: false) { _ in description }
    }
}
