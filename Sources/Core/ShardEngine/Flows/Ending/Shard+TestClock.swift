package import Leaderboards
package import ShardModel

// A test clock runs with the real one, at a distance. Records keep the real time, because the shard has other leaderboards.
extension Shard {
    /// The years 1970 to 2099. Days of members have 16 bits.
    package static let testTimes = Timestamp(seconds: 0)..<Timestamp(seconds: 4_102_444_800)

    /// Sets a leaderboard's clock to `duration` after `start`, or after what it shows. Seals the seasons that are over then, and
    /// returns the new time.
    package func setClock(
        of key: LeaderboardKey, to start: Timestamp?, advancedBy duration: Duration, into record: inout RecordBuilder
    ) throws(Refusal) -> Timestamp {
        let whole = try defined(key, at: record.time)
        let old = whole.time(at: record.time)
        let new = (start ?? old).advanced(by: duration)
        guard Self.testTimes.contains(new) else { throw .limitReached(what: "years from 1970 on", limit: 130) }
        if new < old, whole.allTime.count > 0 || !whole.seasons.isEmpty || whole.hasNotesBesideRules {
            throw .objection(.clockGoesBack)
        }
        let all = [whole] + levelNumbers(of: whole).map(residentLeaderboard)
        let definitions = all.map { leaderboard in
            var definition = leaderboard.definition
            definition.clockOffsetMilliseconds = new.milliseconds - record.time.milliseconds
            return definition
        }
        var count = 0
        for var definition in definitions {
            definition.version += 1
            count += record.measure {
                RedefineOperation(leaderboard: nextNumber, definition: definition).write(to: &$0)
            }
        }
        try record.reserve(count)
        if new < old { terms.forget(of: whole, into: &record) }
        for (leaderboard, definition) in zip(all, definitions) { redefine(leaderboard, definition, into: &record) }
        (record.reservedByteCount, record.exemptByteCount) = (0, count)
        for leaderboard in all { _ = try doDueWork(in: leaderboard, into: &record) }
        return new
    }
}

extension Leaderboard {
    /// Terms and rules have the lowest keys. Levels and the keys of tickets don't count either.
    fileprivate var hasNotesBesideRules: Bool {
        guard hasNotes, let key = members.notes.firstKey(from: ReviewNote.reviews) else { return false }
        return !LevelID.isNote(key) && key != TicketNote.seedKey
            || members.notes.firstKey(from: TicketNote.allUsed) != nil
    }
}
