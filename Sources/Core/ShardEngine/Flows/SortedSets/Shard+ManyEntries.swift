import Leaderboards
import RankTrees
import ShardModel

// Consecutive new scores for one plain set, as in a bulk load. They share their look-ups, the check of the budget and the
// bookkeeping, and one operation in the log. The state is the same as after single calls of `set`.
extension Shard {
    /// Maximum length of a run: enough to hide the memory's latency, few enough for the cache.
    package static var entryRunCountMax: Int { 32 }

    /// Sets all scores or none. Returns how many it has set, and a bit for each member that was new. Sets none if one might be
    /// refused or fill the record, or if the set is adopted or has more than scores: then use `set`.
    ///
    /// Precondition: each entry has a score, and there are at most `entryRunCountMax`.
    package func set(
        run entries: UnsafeBufferPointer<SortedSet.Lookup>, in bytes: UnsafeRawBufferPointer, of set: SortedSet,
        into record: inout RecordBuilder
    ) -> (count: Int, added: UInt32) {
        guard admits(run: entries, of: set, record) else { return (0, 0) }
        return (entries.count, self.set(admittedRun: entries, in: bytes, of: set, into: &record))
    }

    /// The same for some of the entries that `admits` has accepted in this step.
    package func set(
        admittedRun entries: UnsafeBufferPointer<SortedSet.Lookup>, in bytes: UnsafeRawBufferPointer, of set: SortedSet,
        into record: inout RecordBuilder
    ) -> UInt32 {
        precondition(entries.count <= Self.entryRunCountMax)
        let leaderboard = set.leaderboard
        let (board, members, coding) = (leaderboard.allTime, leaderboard.members, leaderboard.rules.coding)
        return withUnsafeTemporaryAllocation(of: UInt32.self, capacity: Self.entryRunCountMax) { slots in
            set.find(entries, in: bytes, into: slots)
            // Before the trees push the table's lines out of the cache.
            for index in entries.indices where slots[index] == SortedSet.noSlot {
                slots[index] = members.member(named: UnsafeRawBufferPointer(rebasing: bytes[entries[index].member]))
            }
            set.prefetch(entries, at: UnsafeBufferPointer(slots))
            var (changeCount, added) = (0, UInt32(0))
            var operation: SetEntriesOperation.Writer?
            for index in entries.indices {
                let member = UnsafeRawBufferPointer(rebasing: bytes[entries[index].member])
                let (slot, bits) = (slots[index], set.bits(of: entries[index].newScore!))
                guard
                    let outcome = board.place(
                        slot, named: member, key: coding.key(ofBits: bits))
                else { continue }
                if changeCount == 0 {
                    begin(.setEntries, in: &record)
                    operation = SetEntriesOperation.Writer(leaderboard: leaderboard.number, to: &record.writer)
                }
                operation!.add(member, bits: bits, rank: Int(outcome.newRank), to: &record.writer)
                if outcome.oldRank == nil { added |= 1 &<< UInt32(index) }
                changeCount += 1
            }
            if changeCount > 0 { noteChanges(ofEntries: changeCount, in: leaderboard) }
            return added
        }
    }

    /// Whether the set takes runs, and both its budget and the record have room for all these entries.
    package func admits(
        run entries: UnsafeBufferPointer<SortedSet.Lookup>, of set: SortedSet, _ record: borrowing RecordBuilder
    ) -> Bool {
        let leaderboard = set.leaderboard
        guard set.isPlain, !set.isAdopted, leaderboard.allTime.takesScoresOnly,
            !fences.hasAny(in: leaderboard.key.project)
        else { return false }
        var recordBytes = record.byteCount
        var storedBytes = entries.count * leaderboard.rules.entryBytes
        for entry in entries {
            guard admits(memberOf: entry.member.count) else { return false }
            storedBytes += StoredBytes.ofMember(nameByteCount: entry.member.count)
            recordBytes += entry.member.count + SetEntryOperation.overheadMax
        }
        guard recordBytes <= settings.records.fullByteCount else { return false }
        return leaderboard.account?.admits(entries: entries.count, storedBytes: storedBytes) ?? true
    }
}
