import Leaderboards
import RankTrees
import ShardModel

// Replay of new scores for plain sets. Sets are independent, so the scores of each form runs even if a pipeline has
// interleaved them.
extension Shard {
    /// Replays operation 9 or 80, and those of either kind that follow it.
    func replayScores(_ first: OperationTag, from reader: inout ByteReader, _ load: Load) throws {
        let number = UInt32(truncatingIfNeeded: try reader.readVarint())
        try require(number, load)
        var runs = [LoggedEntries(of: residentLeaderboard(number))]
        var members = ByteWriter(capacity: 1 << 11)
        var (tag, index) = (first, 0)
        while true {
            try runs[index].read(tag, from: &reader, into: &members)
            if runs[index].entries.count >= Self.entryRunCountMax { try replay(&runs[index], members) }
            var ahead = reader
            guard !ahead.isAtEnd, let next = OperationTag(rawValue: try ahead.read()),
                next == .setEntry || next == .setEntries
            else { break }
            let number = UInt32(truncatingIfNeeded: try ahead.readVarint())
            index = runs.indices.first { runs[$0].number == number } ?? runs.count
            if index == runs.count {
                guard index < LoggedEntries.openCountMax, case .resident(let set)? = leaderboards[number],
                    set.draft == nil
                else { break }
                runs.append(LoggedEntries(of: set))
            }
            (tag, reader) = (next, ahead)
        }
        for index in runs.indices where !runs[index].entries.isEmpty { try replay(&runs[index], members) }
    }

    /// Leaves the run empty.
    private func replay(_ run: inout LoggedEntries, _ members: borrowing ByteWriter) throws {
        guard run.set.isPlain else { throw ReplayError.outcomeDiffers("entry of a leaderboard that is no plain set") }
        for start in stride(from: 0, to: run.entries.count, by: Self.entryRunCountMax) {
            let indices = start..<min(start + Self.entryRunCountMax, run.entries.count)
            try members.withBytes { try replay(indices, of: run, in: $0) }
        }
        run.entries.removeAll(keepingCapacity: true)
        run.ranks.removeAll(keepingCapacity: true)
    }

    private func replay(_ indices: Range<Int>, of run: borrowing LoggedEntries, in bytes: UnsafeRawBufferPointer) throws
    {
        let (set, entries, ranks) = (run.set, run.entries, run.ranks)
        try withUnsafeTemporaryAllocation(of: UInt32.self, capacity: Self.entryRunCountMax) { slots in
            entries.withUnsafeBufferPointer {
                set.lookUp(UnsafeBufferPointer(rebasing: $0[indices]), in: bytes, into: slots)
            }
            let leaderboard = set.leaderboard
            let (board, members, coding) = (leaderboard.allTime, leaderboard.members, leaderboard.rules.coding)
            let sharesBookkeeping = board.takesScoresOnly && savepoint == nil
            defer { if sharesBookkeeping { noteChanges(ofEntries: indices.count, in: leaderboard) } }
            for index in indices {
                let (entry, slot) = (entries[index], slots[index - indices.lowerBound])
                let (member, bits) = (UnsafeRawBufferPointer(rebasing: bytes[entry.member]), entry.newScore!.bitPattern)
                let known = slot == SortedSet.noSlot ? nil : slot
                let outcome =
                    sharesBookkeeping
                    ? board.place(known ?? members.member(named: member), named: member, key: coding.key(ofBits: bits))
                    : enter(member, known: known, bits: bits, into: leaderboard)
                guard let outcome, ranks[index] == UInt64(outcome.newRank) else {
                    throw ReplayError.outcomeDiffers("place of an entry in leaderboard \(leaderboard.number)")
                }
            }
        }
    }
}

/// Logged scores of one set that haven't been replayed yet. Their members are in a buffer that all runs share.
private struct LoggedEntries {
    /// How many sets have their runs collected at a time.
    static let openCountMax = 16

    let set: SortedSet
    let number: UInt32
    var entries: [SortedSet.Lookup] = []
    var ranks: [UInt64] = []

    init(of leaderboard: Leaderboard) { (set, number) = (SortedSet(leaderboard: leaderboard), leaderboard.number) }

    /// Precondition: `reader` is behind the leaderboard's number.
    mutating func read(
        _ tag: OperationTag, from reader: inout ByteReader, into members: inout ByteWriter
    ) throws(ByteReader.Problem) {
        if entries.capacity == 0 {
            entries.reserveCapacity(Shard.entryRunCountMax)
            ranks.reserveCapacity(Shard.entryRunCountMax)
        }
        var start = members.count
        guard tag == .setEntries else {
            members.write(bytes: try reader.readRun())
            return add(
                start..<members.count, bits: try SetEntryOperation.readBits(from: &reader),
                rank: try reader.readVarint())
        }
        try SetEntriesOperation.readEntries(from: &reader) { entry in
            let previous = exchange(&start, with: members.count)
            members.repeatBytes(in: previous..<previous + entry.sharedCount)
            members.write(bytes: entry.rest)
            add(start..<members.count, bits: entry.bits, rank: entry.rank)
        }
    }

    @inline(__always)
    private mutating func add(_ member: Range<Int>, bits: UInt64, rank: UInt64) {
        entries.append(SortedSet.Lookup(member: member, newScore: Double(bitPattern: bits)))
        ranks.append(rank)
    }
}
