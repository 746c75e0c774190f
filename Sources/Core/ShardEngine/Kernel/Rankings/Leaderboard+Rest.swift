import Leaderboards
import RankTrees
import ShardModel

// Trees, tables and columns are designed for millions of entries. For three entries they take thirty allocations, most
// of them nearly empty. So a small leaderboard is folded while nobody uses it: names and entries are packed into a few
// hundred bytes. Accessing members or boards unfolds them, which takes a few microseconds. The folded form is never
// stored:
//
//   u8      1 if no name has changed since it was stored, plus 2 if members have days, plus 4 if there are notes,
//           plus 8 if values count as stored bytes
//   notes   varint the serial of their one page, and the page as a run
//   for each dimension: varint number of values, then a run for each
//   varint  number of member slots, then for each: u8 length of the name, name; 0 for a slot without a member.
//           Then for each dimension the number of the member's value as varint, and u16 the day if members have one
//   board   all-time, then that of each season that has one
// where a board is
//   varint  the serial number that it is stored under, 0 if it has changed since
//   varint  number of entries, u8 whether any has metadata, then for each in rank order:
//             varint member, u64 key, i64 time if the board keeps times, u64 for each further column,
//             for each dimension the number of its value as varint, run metadata if any entry has some
//   u64 × 2 content hash
extension Leaderboard {
    /// Maximum number of member slots and rows in a folded leaderboard. Unfolding more would take longer than a
    /// command.
    private static let restingSlotsMax = 64
    private static let restingRowsMax = 128

    /// Whether the leaderboard can be folded as soon as nothing else refers to its boards.
    var isSmall: Bool {
        guard let (members, allTime) = awake else { return true }
        // Contests, long names and removed or hidden members are rare, so they aren't folded.
        guard members.table.slotCapacity <= Self.restingSlotsMax, members.withdrawn.isEmpty, !members.hasMarks,
            members.notes.pageCount <= (kind == .legacyValue ? 1 : 0), members.notes.byteCount <= NotePage.byteCountMax,
            !members.table.hasUnusualNames, Components.mayFold(self),
            (0..<rules.dimensionCount).allSatisfy({ members.valueCount(dimension: $0) <= Self.restingSlotsMax })
        else { return false }
        let rows = seasonSlots.reduce(allTime.count) { $0 + ($1.isFolded ? $1.board?.count ?? 0 : 0) }
        return rows <= Self.restingRowsMax
    }

    /// Folds members and boards. Returns false if there are too many, or if something else refers to them: a checkpoint
    /// in progress, a season that is being loaded, or a caller of this function.
    func rest() -> Bool {
        guard var (members, allTime) = awake else { return true }
        guard isSmall, countedSize.gross == members.size, members.snapshot == nil else { return false }
        awake = nil
        guard isKnownUniquelyReferenced(&members), isKnownUniquelyReferenced(&allTime), seasonBoardsAreUnshared() else {
            awake = (members, allTime)
            return false
        }
        var writer = ByteWriter(capacity: 1024)
        members.fold(into: &writer)
        allTime.fold(into: &writer)
        for index in seasonSlots.indices {
            if seasonSlots[index].isFolded { seasonSlots[index].board?.fold(into: &writer) }
            seasonSlots[index].board = nil
        }
        folded = writer.bytes
        // Cached pages are valid for a change count, which restarts when the leaderboard is unfolded.
        keptPages = KeptPages()
        return true
    }

    private func seasonBoardsAreUnshared() -> Bool {
        seasonSlots.indices.allSatisfy {
            seasonSlots[$0].board == nil || isKnownUniquelyReferenced(&seasonSlots[$0].board)
        }
    }

    /// Doesn't unfold a level that lacks the member, because a ban or an erasure asks each of thousands.
    func findMember(_ name: UnsafeRawBufferPointer) -> UInt32? {
        if isResting, kind.isLevel, folded.withUnsafeBytes({ try? mayHave(name, inFolded: $0) }) == false { return nil }
        return members.table.find(name)
    }

    /// The same without unfolding any level.
    func hasMember(_ name: UnsafeRawBufferPointer) -> Bool {
        guard isResting, kind == .level else { return findMember(name) != nil }
        return folded.withUnsafeBytes { try? mayHave(name, inFolded: $0) } != false
    }

    private func mayHave(_ name: UnsafeRawBufferPointer, inFolded bytes: UnsafeRawBufferPointer) throws(ByteReader
        .Problem) -> Bool
    {
        var reader = ByteReader(bytes)
        let flags: UInt8 = try reader.read()
        guard flags & 4 == 0, form.rules.dimensionCount == 0 else { return true }
        for _ in 0..<(try reader.readVarint()) {
            if try reader.readBytes(Int(try reader.read(UInt8.self))).hasBytes(of: name) { return true }
            if flags & 2 != 0 { _ = try reader.read(UInt16.self) }
        }
        return false
    }

    /// Unfolds members and boards.
    @inline(never)
    func wake() -> (members: Members, allTime: Board) {
        let members = Members(seed: seed, dimensionCount: rules.dimensionCount)
        members.priceValues(by: form)
        let allTime = Board(window: nil, season: .allTime, closesAt: .never, rules: rules, members: members)
        folded.withUnsafeBytes { bytes in
            var reader = ByteReader(bytes)
            do throws(ByteReader.Problem) {
                try members.unfold(from: &reader)
                try allTime.unfold(from: &reader)
                for index in seasonSlots.indices where seasonSlots[index].isFolded {
                    let slot = seasonSlots[index]
                    let board = Board(
                        window: slot.window, season: slot.season, closesAt: slot.closesAt, rules: rules,
                        members: members)
                    try board.unfold(from: &reader)
                    seasonSlots[index].board = board
                }
            } catch {
                preconditionFailure("the folded leaderboard is damaged: \(error)")
            }
        }
        members.seasonCounts = seasonSlots.counts
        members.size = countedSize.gross
        folded = []
        awake = (members, allTime)
        enlist()
        return (members, allTime)
    }
}

extension Leaderboard.SeasonSlot {
    /// Whether its board is folded with the leaderboard. A sealed season that is on disk is loaded from there again.
    fileprivate var isFolded: Bool { !isClosed || chunks == nil }
}

extension Members {
    fileprivate func fold(into writer: inout ByteWriter) {
        let flags = UInt8((table.isStored ? 1 : 0) | (hasDays ? 2 : 0) | (notes.isEmpty ? 0 : 4))
        writer.write(countsValues ? flags | 8 : flags)
        for page in notes.pages {
            writer.writeVarint(page.serial)
            writer.writeRun(page.bytes)
        }
        for dimension in 0..<dimensionCount { writer.writeNames(valueNames(dimension: dimension)) }
        writer.writeVarint(UInt64(table.slotCapacity))
        for slot in 0..<UInt32(table.slotCapacity) {
            let name = table.contains(slot) ? table.name(of: slot) : UnsafeRawBufferPointer(start: nil, count: 0)
            writer.write(UInt8(name.count))
            writer.write(bytes: name)
            for dimension in 0..<dimensionCount { writer.writeVarint(UInt64(value(of: slot, dimension: dimension))) }
            if hasDays { writer.write(days[Int(slot)]) }
        }
    }

    fileprivate func unfold(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let flags: UInt8 = try reader.read()
        countsValues = flags & 8 != 0
        if flags & 4 != 0 {
            let serial = try reader.readVarint()
            notes.restore(try reader.readArray(), serial: serial)
        }
        for dimension in 0..<dimensionCount { restoreValueNames(try reader.readNames(), dimension: dimension) }
        for slot in 0..<UInt32(truncatingIfNeeded: try reader.readVarint()) {
            table.restore(next: try reader.readBytes(Int(try reader.read(UInt8.self))))
            for dimension in 0..<dimensionCount {
                restoreValue(UInt32(truncatingIfNeeded: try reader.readVarint()), of: slot, dimension: dimension)
            }
            if flags & 2 != 0 { restoreDay(try reader.read(), of: slot) }
        }
        if flags & 1 != 0 { table.markStored() }
    }
}

extension Board {
    fileprivate func fold(into writer: inout ByteWriter) {
        let hasMetadata = !metadata.isEmpty
        writer.writeVarint(ranking.forest.storedTag ?? 0)
        writer.writeVarint(UInt64(count))
        writer.write(UInt8(hasMetadata ? 1 : 0))
        ranking.forest.forEach(in: 0) { entry in
            writer.writeVarint(UInt64(member(of: entry.slot)))
            writer.write(entry.key)
            if rules.keepsTimes { writer.write(updatedAt[Int(entry.slot)]) }
            for column in 1..<max(rules.columns.count, 1) { writer.write(further[furtherIndex(entry.slot, column)]) }
            for slice in slices { writer.writeVarint(UInt64(slice.forest.tree(of: entry.slot) ?? 0)) }
            if hasMetadata { writer.writeRun(metadata[entry.slot] ?? []) }
            return true
        }
        content.write(to: &writer)
    }

    /// Entries of a season get slots in rank order.
    fileprivate func unfold(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let tag = try reader.readVarint()
        let count = Int(try reader.readVarint())
        let hasMetadata = try reader.read(UInt8.self) == 1
        for index in 0..<count {
            let member = UInt32(truncatingIfNeeded: try reader.readVarint())
            let slot = isAllTime ? member : UInt32(index)
            if !isAllTime {
                memberOfSlot[index] = member
                slotOfMember[Int(member)] = slot
            }
            let key: UInt64 = try reader.read()
            ranking.forest.insert(slot, key: key, in: 0)
            if rules.keepsTimes {
                let time: Int64 = try reader.read()
                updatedAt[Int(slot)] = time
                latestTime = max(latestTime, time)
            }
            for column in 1..<max(rules.columns.count, 1) {
                further[furtherIndex(slot, column)] = try reader.read()
            }
            for slice in slices {
                let value = UInt32(truncatingIfNeeded: try reader.readVarint())
                if value != 0 { slice.forest.insert(slot, key: key, in: value) }
            }
            if hasMetadata {
                let bytes = try reader.readRun()
                if !bytes.isEmpty { setMetadata(Array(bytes), of: slot) }
            }
        }
        if !isAllTime { slotCount = UInt32(count) }
        if tag != 0 { ranking.forest.markStored(as: tag) }
        ranking.representAll(in: self)
        for slice in slices { slice.representAll(in: self) }
        content = try ContentHash(from: &reader)
        precondition(content == countedContent, "the folded entries are incomplete")
    }

    private var countedContent: ContentHash {
        var sum = ContentHash.zero
        ranking.forest.forEach(in: 0) { entry in
            sum += hash(of: entry.slot)
            return true
        }
        return sum
    }
}
