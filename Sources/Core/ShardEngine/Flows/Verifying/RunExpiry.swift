import Leaderboards
import ShardModel

/// Ends the waits of runs that got no verdict, deletes old runs, and hands runs to moderators.
struct RunExpiry: TimedWork {
    let shard: Shard

    static func due(in whole: Leaderboard) -> Due? { Due(at: whole.nextRunExpiry) }

    func missing(for whole: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] { [] }

    func step(in whole: Leaderboard, into record: inout RecordBuilder) -> Int {
        if LongerWaits.isPending(in: whole) { return 0 }
        var count = 0
        while count < 64, record.hasRoomForDueWork, whole.nextRunExpiry ?? .never <= record.time {
            let handedOver = whole.runForModerators
            guard let id = handedOver ?? whole.runIDs(withPrefix: RunNote.deadlines, limit: 1).first,
                var stored = whole.storedRun(id)
            else { break }
            if handedOver != nil {
                stored.run.state = .review
                shard.runs.save(stored, in: whole, &record)
            } else if stored.run.state == .accepted, shard.mayWrite(revision: 4),
                whole.members.notes.contains(prefix: Note.waitingRuns(at: stored.run.at))
            {
                // Its number decides a tie with the run that waits.
                stored.run.expiresAt = whole.time(at: record.time).advanced(by: .seconds(86_400))
                shard.runs.save(stored, in: whole, &record)
            } else if stored.run.state.isFinal {
                guard shard.runs.retire(id, in: whole, &record) else { return count + 1 }
            } else if stored.run.isRanked {
                // An outage of the verifier must not remove honest entries.
                (stored.run.state, stored.run.expiresAt) = (.review, nil)
                shard.runs.save(stored, in: whole, &record)
            } else {
                shard.verifying.finish(stored, as: .expired, reason: nil, in: whole, &record)
            }
            count += 1
            record.work += 4
        }
        return count
    }
}
