package import Leaderboards
package import ShardModel

extension Verifying {
    /// What one step visits.
    private static let reopenedCountMax = 64

    /// Lets rejected and expired runs wait for a verdict again. Repeat it with `next` until that is nil.
    package func reopen(_ selection: RunSelection, in key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal) -> Reopening
    {
        let whole = try shard.resident(key, at: record.time)
        let verifier = selection.verifier ?? whole.form.definition.contest.runs?.verification?.verifier ?? .moderator
        var result = Reopening()
        try record.reserve(record.room.runByteCountMax)
        if let id = selection.run {
            guard let stored = whole.storedRun(id) else { throw .objection(.unknownRun) }
            if stored.run.state == .accepted { throw .objection(.runDecided) }
            guard stored.run.state.isFinal, selection.includes(stored.run) else { return result }
            if whole.wasCleared(stored) { throw .objection(.levelCleared) }
            if whole.isExcluded(stored) { throw .objection(.scoreStruck) }
            reopen(stored, for: verifier, in: whole, &result, &record)
            return result
        }
        let limit = Self.reopenedCountMax
        for (number, id) in whole.numberedRuns(
            in: [.rejected, .expired], of: nil, after: selection.after, limit: limit)
        {
            guard result.next == nil || record.hasSpareRoom && record.hasRoom(for: record.room.runByteCountMax) else {
                break
            }
            result.next = number
            guard let stored = whole.storedRun(id), selection.includes(stored.run), !whole.wasCleared(stored),
                !whole.isExcluded(stored)
            else { continue }
            // Only a person overrules a person. A run that expired with a reason didn't lack a verdict.
            if stored.run.isDecidedByModerator, verifier == .server { continue }
            if stored.run.state == .expired, stored.run.reason != nil { continue }
            reopen(stored, for: verifier, in: whole, &result, &record)
        }
        return result
    }

    private func reopen(
        _ decided: StoredRun, for verifier: RunRule.Verifier, in whole: Leaderboard, _ result: inout Reopening,
        _ record: inout RecordBuilder
    ) {
        var stored = decided
        (stored.run.reason, stored.run.decidedAt) = (nil, nil)
        if shard.mayWrite(revision: 4) { stored.run.reopenedAt = whole.time(at: record.time) }
        // Its rejection has taken its entries out, and left the dimensions that it had set.
        if stored.run.isRanked { stored.formerValues = stored.run.attributes.map(\.value) }
        (stored.run.isRanked, stored.run.isDecidedByModerator) = (false, false)
        shard.runs.enqueue(stored, for: verifier, in: whole, &record)
        result.count += 1
        if whole.playedSlots(at: stored.run.at).contains(where: \.isClosed) { result.lateCount += 1 }
    }
}
