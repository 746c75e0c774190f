import Leaderboards
import RankTrees
import ShardModel

// Consecutive new scores for one plain set, as in a bulk load. They share their look-ups, the check of the budget and the
// bookkeeping. Records and state are the same as after single calls of `set`.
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
            for index in entries.indices {
                let member = UnsafeRawBufferPointer(rebasing: bytes[entries[index].member])
                let (slot, bits) = (slots[index], set.bits(of: entries[index].newScore!))
                guard
                    let outcome = board.place(
                        slot, named: member, key: coding.key(ofBits: bits))
                else { continue }
                log(SetEntryOperation(leaderboard: leaderboard.number, member: member, bits: bits), outcome, &record)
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
        guard set.isPlain, !set.isAdopted, leaderboard.allTime.takesScoresOnly else { return false }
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

    /// Replays an operation and the new scores that follow it. Sets are independent, so the scores of each form runs even
    /// if a pipeline has interleaved them. Precondition: the first set is loaded, and `reader` is at its outcome.
    func replayRun(from first: SetEntryOperation, _ reader: inout ByteReader) throws {
        var runs = [LoggedRun(of: residentLeaderboard(first.leaderboard))]
        var (operation, index) = (first, 0)
        while true {
            runs[index].add(operation, rank: try reader.readVarint())
            if runs[index].entries.count == Self.entryRunCountMax { try replay(&runs[index]) }
            var ahead = reader
            guard !ahead.isAtEnd, try ahead.read(UInt8.self) == OperationTag.setEntry.rawValue else { break }
            operation = try SetEntryOperation(from: &ahead)
            index = runs.indices.first { runs[$0].number == operation.leaderboard } ?? runs.count
            if index == runs.count {
                guard index < LoggedRun.openCountMax, case .resident(let set)? = leaderboards[operation.leaderboard],
                    set.draft == nil
                else { break }
                runs.append(LoggedRun(of: set))
            }
            reader = ahead
        }
        for index in runs.indices where !runs[index].entries.isEmpty { try replay(&runs[index]) }
    }

    /// Leaves the run empty.
    private func replay(_ run: inout LoggedRun) throws {
        let (set, bytes) = (run.set, run.bytes)
        guard set.isPlain else { throw ReplayError.outcomeDiffers("entry of a leaderboard that is no plain set") }
        try withUnsafeTemporaryAllocation(of: UInt32.self, capacity: Self.entryRunCountMax) { slots in
            run.entries.withUnsafeBufferPointer { set.lookUp($0, in: bytes, into: slots) }
            let leaderboard = set.leaderboard
            let (board, members, coding) = (leaderboard.allTime, leaderboard.members, leaderboard.rules.coding)
            let sharesBookkeeping = board.takesScoresOnly && savepoint == nil
            defer { if sharesBookkeeping { noteChanges(ofEntries: run.entries.count, in: leaderboard) } }
            for (index, entry) in run.entries.enumerated() {
                let (member, bits) = (UnsafeRawBufferPointer(rebasing: bytes[entry.member]), entry.newScore!.bitPattern)
                let known = slots[index] == SortedSet.noSlot ? nil : slots[index]
                let outcome =
                    sharesBookkeeping
                    ? board.place(known ?? members.member(named: member), named: member, key: coding.key(ofBits: bits))
                    : enter(member, known: known, bits: bits, into: leaderboard)
                guard let outcome, run.ranks[index] == UInt64(outcome.newRank) else {
                    throw ReplayError.outcomeDiffers("place of an entry in leaderboard \(run.number)")
                }
            }
        }
        run.entries.removeAll(keepingCapacity: true)
    }
}

/// A run as a record has it. Valid as long as the record's bytes.
private struct LoggedRun {
    /// How many sets have their runs collected at a time.
    static let openCountMax = 16

    let set: SortedSet
    let number: UInt32
    var entries: [SortedSet.Lookup] = []
    private(set) var ranks = [UInt64](repeating: 0, count: Shard.entryRunCountMax)
    private var firstMember: UnsafeRawPointer?

    init(of leaderboard: Leaderboard) {
        (set, number) = (SortedSet(leaderboard: leaderboard), leaderboard.number)
        entries.reserveCapacity(Shard.entryRunCountMax)
    }

    /// From the first member to the end of the last.
    var bytes: UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(start: firstMember, count: entries.last?.member.upperBound ?? 0)
    }

    mutating func add(_ operation: SetEntryOperation, rank: UInt64) {
        if entries.isEmpty { firstMember = operation.member.baseAddress }
        let start = operation.member.baseAddress! - firstMember!
        ranks[entries.count] = rank
        entries.append(
            SortedSet.Lookup(
                member: start..<start + operation.member.count, newScore: Double(bitPattern: operation.bits)))
    }
}
