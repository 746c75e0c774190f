internal import CIntrinsics
internal import Leaderboards
internal import RankTrees
import ShardModel

/// Restores a board from a checkpoint, in two steps:
///
/// 1. `read` loads its chunks into trees and columns. It accesses only the board, so it can run on any thread.
/// 2. `check` matches every entry with its member, and compares the content hash. It needs the members, and can be done
///    in slices, between which their owner continues.
///
/// Nobody else has access to the board in the meantime.
final class BoardRestoration {
    let board: Board
    private let stored: LeaderboardManifest.StoredBoard
    /// Number of values for each dimension.
    private let valueCounts: [Int]
    /// By slot, until checked. The columns are then written in slot order, which is several times faster. Empty for a
    /// board without times, which is checked in rank order.
    private let entries: RestoredEntries
    /// A board without times may have older chunks with times.
    private var formerTimes = PagedColumn<Int64>(absent: 0)
    private let slotsMax: Int
    private let memberSlots: Int
    private var lastKey: UInt64 = 0
    private var slotCount = 0
    private var nextUnchecked = 0
    /// The content hash of the chunks, including times.
    private var storedContent = ContentHash.zero

    /// - Parameter members: number of member slots in the leaderboard
    init(_ board: Board, _ stored: LeaderboardManifest.StoredBoard, members: Int) {
        self.board = board
        self.stored = stored
        valueCounts = (0..<board.rules.dimensionCount).map { board.members.valueCount(dimension: $0) }
        memberSlots = members
        slotsMax = board.isAllTime ? members : stored.entryCount
        entries = RestoredEntries(count: board.rules.keepsTimes ? slotsMax : 0)
    }

    // MARK: First step

    /// Reads all chunks.
    func read(with loader: LeaderboardLoader) throws(LoadError) {
        for serial in stored.chunks {
            try loader.decode(.entryChunk, serial) { bytes throws(ByteReader.Problem) in
                try add(bytes, serial: serial)
            }
        }
        board.ranking.representAll(in: board)
        for slice in board.slices { slice.representAll(in: board) }
    }

    private func add(_ bytes: UnsafeRawBufferPointer, serial: UInt64) throws(ByteReader.Problem) {
        let chunk = try EntryChunk.View(bytes, rules: board.rules)
        let count = chunk.count
        try withUnsafeTemporaryAllocation(of: UInt64.self, capacity: count) { keys throws(ByteReader.Problem) in
            try withUnsafeTemporaryAllocation(of: UInt32.self, capacity: count) { slots throws(ByteReader.Problem) in
                try readKeys(keys, of: chunk)
                try makeSlots(UnsafeMutableBufferPointer(rebasing: slots[..<count]), of: chunk)
                let (keys, slots) = (UnsafeBufferPointer(keys), UnsafeBufferPointer(slots))
                do throws(OccupiedSlot) {
                    try board.ranking.forest.appendTwig(keys: keys, slots: slots, to: 0, storedAs: serial)
                } catch {
                    throw .invalid("two entries of a member")
                }
                if board.rules.keepsTimes { keepEntries(chunk, keys, slots) } else { keepFormerTimes(chunk, slots) }
                addFurther(chunk, slots)
                try addSlices(chunk, keys, slots)
                try chunk.forEachMetadata { index, bytes in board.setMetadata(Array(bytes), of: slots[index]) }
            }
        }
    }

    /// Its loops have no branches, so that they are vectorised.
    private func readKeys(_ keys: UnsafeMutableBufferPointer<UInt64>, of chunk: borrowing EntryChunk.View)
        throws(ByteReader.Problem)
    {
        UnsafeMutableRawBufferPointer(keys).copyMemory(from: chunk.keys)
        var disorders = keys[0] < lastKey ? 1 : 0
        for index in 0..<keys.count - 1 { disorders &+= keys[index &+ 1] < keys[index] ? 1 : 0 }
        guard disorders == 0 else { throw .invalid("entries out of order") }
        lastKey = keys[keys.count - 1]
    }

    private func makeSlots(
        _ slots: UnsafeMutableBufferPointer<UInt32>, of chunk: borrowing EntryChunk.View
    ) throws(ByteReader.Problem) {
        guard board.isAllTime else {
            guard slotCount + chunk.count <= slotsMax else { throw .invalid("more entries than announced") }
            for index in slots.indices {
                let (slot, member) = (UInt32(slotCount + index), chunk.member(index))
                guard Int(member) < memberSlots else { throw .invalid("entry of no member") }
                guard board.slotOfMember[Int(member)] == .max else { throw .invalid("two entries of a member") }
                slots[index] = slot
                board.memberOfSlot[Int(slot)] = member
                board.slotOfMember[Int(member)] = slot
            }
            slotCount += chunk.count
            board.slotCount = UInt32(slotCount)
            return
        }
        UnsafeMutableRawBufferPointer(slots).copyMemory(from: chunk.members)
        var greatest: UInt32 = 0
        for index in slots.indices { greatest = max(greatest, slots[index]) }
        guard Int(greatest) < slotsMax else { throw .invalid("entry of no member") }
    }

    private func keepFormerTimes(_ chunk: borrowing EntryChunk.View, _ slots: UnsafeBufferPointer<UInt32>) {
        var bits: Int64 = 0
        for index in slots.indices { bits |= chunk.time(index) }
        if bits == 0 { return }
        for index in slots.indices { formerTimes[Int(slots[index])] = chunk.time(index) }
    }

    private func keepEntries(
        _ chunk: borrowing EntryChunk.View, _ keys: UnsafeBufferPointer<UInt64>, _ slots: UnsafeBufferPointer<UInt32>
    ) {
        // Enough time for the memory to arrive.
        let ahead = 48
        var latest = board.latestTime
        defer { board.latestTime = latest }
        for index in keys.indices {
            if index + ahead < slots.count { entries.prefetch(Int(slots[index + ahead])) }
            let time = chunk.time(index)
            latest = max(latest, time)
            entries[Int(slots[index])] = (keys[index], time)
        }
    }

    private func addFurther(_ chunk: borrowing EntryChunk.View, _ slots: UnsafeBufferPointer<UInt32>) {
        for column in 1..<max(board.rules.columns.count, 1) {
            let bits = chunk.further[column - 1]
            for index in slots.indices {
                board.further[board.furtherIndex(slots[index], column)] = UInt64(
                    littleEndian: bits.loadUnaligned(fromByteOffset: index * 8, as: UInt64.self))
            }
        }
    }

    /// Entries with the same value come in the order of the whole board, so each tree only grows at its end.
    private func addSlices(
        _ chunk: borrowing EntryChunk.View, _ keys: UnsafeBufferPointer<UInt64>, _ slots: UnsafeBufferPointer<UInt32>
    ) throws(ByteReader.Problem) {
        for (dimension, slice) in board.slices.enumerated() {
            let values = chunk.values[dimension]
            for index in slots.indices {
                let value = UInt32(littleEndian: values.loadUnaligned(fromByteOffset: index * 4, as: UInt32.self))
                guard value != 0 else { continue }
                guard value <= valueCounts[dimension] else { throw .invalid("value \(value)") }
                slice.forest.insert(slots[index], key: keys[index], in: value, placing: .afterEqual)
            }
        }
    }

    // MARK: Second step

    /// Checks about `slotsMax` more slots. True when all are done.
    func check(slotsMax: Int = .max, _ names: borrowing some NameHashes & ~Copyable) throws(LoadError) -> Bool {
        let total = board.rules.keepsTimes ? entries.count : board.count
        let end = nextUnchecked + min(slotsMax, total - nextUnchecked)
        while nextUnchecked < end {
            let block = nextUnchecked..<min(nextUnchecked + PagedColumn<Int64>.pageCount, total)
            if board.rules.keepsTimes { try check(block, names) } else { try check(ranks: block, names) }
            nextUnchecked = block.upperBound
        }
        guard nextUnchecked == total else { return false }
        guard board.count == stored.entryCount, storedContent == stored.content || board.content == stored.content
        else {
            throw .contentDiffers("\(board.window ?? "all-time") \(board.season.id)")
        }
        return true
    }

    private func check(_ block: Range<Int>, _ names: borrowing some NameHashes & ~Copyable) throws(LoadError) {
        try withUnsafeTemporaryAllocation(of: UInt32.self, capacity: 2 * block.count) { numbers throws(LoadError) in
            try withUnsafeTemporaryAllocation(of: UInt64.self, capacity: block.count) { hashes throws(LoadError) in
                let slots = UnsafeMutableBufferPointer(rebasing: numbers[..<block.count])
                let members = UnsafeMutableBufferPointer(rebasing: numbers[block.count...])
                let count = listEntries(block, slots, members)
                guard count > 0 else { return }
                guard names.read(UnsafeBufferPointer(rebasing: members[..<count]), into: hashes) else {
                    throw .contentDiffers("entry of no member, \(board.window ?? "all-time") \(board.season.id)")
                }
                let sum = content(of: UnsafeBufferPointer(rebasing: slots[..<count]), hashes) {
                    entries[Int(slots[$0])]
                }
                storedContent += sum
                board.content += sum
                setTimes(block)
            }
        }
    }

    private func check(ranks: Range<Int>, _ names: borrowing some NameHashes & ~Copyable) throws(LoadError) {
        try withUnsafeTemporaryAllocation(of: UInt64.self, capacity: 2 * ranks.count) { words throws(LoadError) in
            try withUnsafeTemporaryAllocation(of: UInt32.self, capacity: ranks.count) { slots throws(LoadError) in
                let keys = UnsafeMutableBufferPointer(rebasing: words[..<ranks.count])
                let hashes = UnsafeMutableBufferPointer(rebasing: words[ranks.count...])
                board.ranking.forest.copyEntries(at: ranks, in: 0, keys: keys, slots: slots)
                let members = board.isAllTime ? Array(slots) : slots.map(board.member)
                guard members.withUnsafeBufferPointer({ names.read($0, into: hashes) }) else {
                    throw .contentDiffers("entry of no member, \(board.window ?? "all-time") \(board.season.id)")
                }
                let timeless = content(of: UnsafeBufferPointer(slots), hashes) { (keys[$0], 0) }
                board.content += timeless
                storedContent +=
                    formerTimes.memoryBytes == 0
                    ? timeless
                    : content(of: UnsafeBufferPointer(slots), hashes) { (keys[$0], formerTimes[Int(slots[$0])]) }
            }
        }
    }

    /// The slots in a block that have entries, with their members. Returns how many there are.
    private func listEntries(
        _ block: Range<Int>, _ slots: UnsafeMutableBufferPointer<UInt32>, _ members: UnsafeMutableBufferPointer<UInt32>
    ) -> Int {
        let isFull = board.count == entries.count
        let isAllTime = board.isAllTime
        var count = 0
        for slot in block where isFull || board.ranking.forest.contains(UInt32(slot)) {
            slots[count] = UInt32(slot)
            members[count] = isAllTime ? UInt32(slot) : board.memberOfSlot[slot]
            count += 1
        }
        return count
    }

    @inline(__always)
    private func content(
        of slots: UnsafeBufferPointer<UInt32>, _ nameHashes: UnsafeMutableBufferPointer<UInt64>,
        entry: (_ place: Int) -> RestoredEntries.Entry
    ) -> ContentHash {
        var content = ContentHash.zero
        let isPlain = board.entriesArePlain
        for place in slots.indices {
            let (key, time) = entry(place)
            content +=
                isPlain
                ? Board.hash(nameHash: nameHashes[place], key: key, time: time)
                : board.hash(of: slots[place], nameHash: nameHashes[place], key: key, time: time)
        }
        return content
    }

    private func setTimes(_ block: Range<Int>) {
        withUnsafeTemporaryAllocation(of: Int64.self, capacity: block.count) { times in
            for slot in block {
                // Slots without entries may have any value.
                times[slot - block.lowerBound] = entries[slot].time
            }
            board.updatedAt.set(UnsafeBufferPointer(times), from: block.lowerBound)
        }
    }
}

/// Key and time of every slot of a board that is being restored.
private struct RestoredEntries: ~Copyable {
    typealias Entry = (key: UInt64, time: Int64)
    let count: Int
    private let memory: UnsafeMutablePointer<Entry>

    init(count: Int) {
        self.count = count
        memory = HugePages.allocate(byteCount: count * MemoryLayout<Entry>.stride).bindMemory(
            to: Entry.self, capacity: count)
    }

    deinit { HugePages.retire(memory, byteCount: count * MemoryLayout<Entry>.stride) }

    subscript(slot: Int) -> Entry {
        @inline(__always) get {
            precondition(slot < count)
            return memory[slot]
        }
        @inline(__always) nonmutating set {
            precondition(slot < count)
            memory[slot] = newValue
        }
    }

    @inline(__always)
    func prefetch(_ slot: Int) {
        if slot < count { intrinsic_prefetch(memory + slot) }
    }
}

/// Provides the hashes of members' names.
protocol NameHashes: ~Copyable {
    /// Reads the name hashes of members. False if one of them doesn't exist.
    func read(_ members: UnsafeBufferPointer<UInt32>, into hashes: UnsafeMutableBufferPointer<UInt64>) -> Bool
}

extension RestoredHashes: NameHashes {}

extension Members: NameHashes {
    func read(_ members: UnsafeBufferPointer<UInt32>, into hashes: UnsafeMutableBufferPointer<UInt64>) -> Bool {
        // Number of names to prefetch at once.
        let groupSize = 64
        for start in stride(from: 0, to: members.count, by: groupSize) {
            let group = start..<min(start + groupSize, members.count)
            table.prefetchNames(of: UnsafeBufferPointer(rebasing: members[group]))
            for place in group {
                guard table.contains(members[place]) else { return false }
                hashes[place] = nameHash(of: members[place])
            }
        }
        return true
    }
}
