package import Leaderboards
package import ShardModel

// A player needs no entry to hear about their runs, so these marks are apart from those of rankings.
extension Inboxes {
    /// How many marks of other players each receipt checks, so that stale ones go faster than new ones come.
    private static let sweptCount = 3

    /// The player's runs with a verdict that they haven't read.
    package func unreadVerdicts(of user: [UInt8], _ key: LeaderboardKey, now: Timestamp) throws(Refusal) -> [Run] {
        let whole = try shard.use(key, now: now)
        let runs = shard.runs.verdicts(of: user, in: whole)
        if runs.isEmpty { return [] }
        let read = Set(verdictMarks(of: user, in: whole))
        return runs.filter { !read.contains(VerdictMark(of: $0)) }
    }

    /// Adds to the verdicts that a player has read, and forgets those of runs that are gone.
    package func markRead(
        verdicts: [VerdictMark], by user: [UInt8], _ key: LeaderboardKey, into record: inout RecordBuilder
    ) throws(Refusal) {
        guard shard.mayWrite(revision: 4) else { throw .objection(.olderNodes) }
        let whole = try shard.resident(key, at: record.time)
        let present = shard.runs.verdicts(of: user, in: whole).map { VerdictMark(of: $0) }
        // The player may have been removed since the read.
        if present.isEmpty { return }
        let stored = verdictMarks(of: user, in: whole)
        let read = Set(stored + verdicts)
        let marks = present.filter { read.contains($0) }
        if marks == stored { return }
        let own = InboxNote.verdicts(of: user)
        let stale = staleVerdictMarks(near: own, in: whole).map { DirectoryNote($0, nil) }
        try store(stale + [DirectoryNote(own, marks.encoded)], in: whole, &record)
    }

    private func verdictMarks(of user: [UInt8], in whole: Leaderboard) -> [VerdictMark] {
        whole.members.notes.decoded(InboxNote.verdicts(of: user)) ?? []
    }

    /// Those of the first marks, and of the ones after a key, whose players have no decided run left.
    private func staleVerdictMarks(near own: [UInt8], in whole: Leaderboard) -> [[UInt8]] {
        var keys: [[UInt8]] = []
        for start in [InboxNote.verdicts, own] {
            var count = 0
            whole.members.notes.forEach(from: start) { key, _ in
                guard key.starts(with: InboxNote.verdicts), count < Self.sweptCount else { return false }
                if !keys.contains(Array(key)) { keys.append(Array(key)) }
                count += 1
                return true
            }
        }
        return keys.filter { !shard.runs.hasVerdicts(of: Array($0.dropFirst(2)), in: whole) }
    }
}
