import Glibc

/// The members of one leaderboard: names of up to 64 KiB, each with a dense 32-bit *slot*. Both can be looked up by
/// the other.
///
/// Names are stored in an arena; `offsets` has the place of each slot's name, and `index` finds a slot by the name's
/// hash. Free slots are reused, the most recently freed first. Changes are tracked in chunks of 1024 slots, the unit of
/// checkpointing (`MemberTable+Snapshots.swift`).
///
/// No call waits for the whole table to grow: the index grows by segments of a few thousand names, offsets and arena by
/// chunks.
/// Invariant: a name is in the index if and only if its slot has an offset.
@safe
package struct MemberTable: ~Copyable {
    let seed: UInt64
    var names: NameArena
    var index: SlotTable
    private static let offsetsShift = 19
    var offsets = ChunkedMemory(stride: 4, chunkShift: offsetsShift, fill: 0xFF)
    /// Slots below this have been used at some time.
    package internal(set) var slotCapacity = 0
    /// Number of names.
    package internal(set) var count = 0
    var firstFree = FreeLink.end
    private let inPlace = BorrowedInPlace()
    var compaction: (chunk: Int, position: Int)?
    var snapshot = ChunkSnapshotState()

    /// - Parameters:
    ///   - seed: seed of the hash. With equal seeds, equal calls have equal results.
    ///   - limits: sizes of the parts that the table grows by; small ones make small tests grow it
    package init(seed: UInt64, limits: Limits = .full) {
        self.seed = seed
        names = NameArena(chunkShift: limits.arenaChunkShift)
        index = SlotTable(linesMax: limits.segmentLines)
    }

    package struct Limits: Sendable {
        /// log2 of the number of 4-byte units in an arena chunk.
        package let arenaChunkShift: Int
        /// Maximum number of lines, of 16 slots each, in a segment of the index.
        package let segmentLines: Int

        package static let full = Limits(arenaChunkShift: 19, segmentLines: 256)

        package init(arenaChunkShift: Int, segmentLines: Int) {
            precondition(6...24 ~= arenaChunkShift && 2...1024 ~= segmentLines)
            self.arenaChunkShift = arenaChunkShift
            self.segmentLines = segmentLines
        }
    }

    /// Returned by batch calls for unknown names.
    package static let noSlot = UInt32.max
    package static let nameBytesMax = NameArena.nameBytesMax
    /// Upper bound of slots.
    package static let slotsMax = 1 << 30

    /// Values in `offsets` for slots without a name: the next free slot, marked by the top bit.
    enum FreeLink {
        static let end: UInt32 = 0xFFFF_FFFF
        @inline(__always) static func isFree(_ offset: UInt32) -> Bool { offset >> 31 == 1 }
        @inline(__always) static func to(_ slot: UInt32) -> UInt32 { slot | 0x8000_0000 }
        @inline(__always) static func next(_ link: UInt32) -> UInt32 { link == end ? none : link & 0x7FFF_FFFF }
    }

    /// Whether it has ever had a name that is empty or has more than 255 bytes.
    package var hasUnusualNames: Bool { names.hasUnusualNames }

    /// Total length of all names. O(1).
    package var nameBytes: Int { names.nameBytes }

    /// Memory in use, in bytes.
    package var memoryBytes: Int {
        names.memoryBytes + index.memoryBytes + slotCapacity * 4 + snapshot.memoryBytes
    }
}

// Sound because the table is the only owner of its memory and can't be copied.
extension MemberTable: @unchecked Sendable {}

// MARK: Names and slots

extension MemberTable {
    /// The table's hash of a name.
    @inline(__always)
    package func hash(of name: UnsafeRawBufferPointer) -> UInt64 {
        unsafe NameHash.hash(name.baseAddress ?? UnsafeRawPointer(bitPattern: 1)!, count: name.count, seed: seed)
    }

    /// The hash of a slot's name. Precondition: the slot has one.
    package func hash(ofName slot: UInt32) -> UInt64 { unsafe hash(of: name(of: slot)) }

    /// Whether the slot has a name. O(1).
    package func contains(_ slot: UInt32) -> Bool {
        Int(slot) < slotCapacity && !FreeLink.isFree(offset(of: slot))
    }

    /// The slot of a name. O(1).
    package func find(_ name: UnsafeRawBufferPointer) -> UInt32? {
        guard name.count <= Self.nameBytesMax else { return nil }
        return unsafe find(name, hash: hash(of: name))
    }

    /// The slot of a name, which gets one if it's new. O(1), except when a segment grows, which takes a fraction of a
    /// millisecond.
    package mutating func insert(_ name: UnsafeRawBufferPointer) -> (slot: UInt32, isNew: Bool) {
        precondition(name.count <= Self.nameBytesMax, "a name has at most 64 KiB")
        let hash = unsafe hash(of: name)
        if let slot = unsafe find(name, hash: hash) { return (slot, false) }
        let slot = takeSlot()
        setOffset(unsafe names.append(name), of: slot)
        place(slot, hash: hash)
        count += 1
        return (slot, true)
    }

    /// Removes the name of a slot, which another name may then get. False if it has none. O(1).
    @discardableResult
    package mutating func remove(_ slot: UInt32) -> Bool {
        guard contains(slot) else { return false }
        willChange(slot)
        index.remove(slot, hash: hash(ofName: slot))
        names.discard(offset(of: slot))
        pushFree(slot)
        count -= 1
        return true
    }

    /// Calls `body` with the name of a slot. Precondition: the slot has one.
    package func withName<Result>(of slot: UInt32, _ body: (UnsafeRawBufferPointer) throws -> Result) rethrows -> Result
    {
        precondition(contains(slot), "the slot has no name")
        return try unsafe body(name(of: slot))
    }

    /// The name of a slot. Precondition: the slot has one. Valid until the table changes.
    @inline(__always)
    package func name(of slot: UInt32) -> UnsafeRawBufferPointer { unsafe names.name(at: offset(of: slot)) }

    @inline(__always)
    func find(_ name: UnsafeRawBufferPointer, hash: UInt64) -> UInt32? {
        index.find(hash: hash) { slot in unsafe isName(name, of: slot) }
    }

    @inline(__always)
    func isName(_ name: UnsafeRawBufferPointer, of slot: UInt32) -> Bool {
        let stored = unsafe self.name(of: slot)
        return unsafe stored.count == name.count
            && (name.isEmpty || memcmp(stored.baseAddress!, name.baseAddress!, name.count) == 0)
    }

    private mutating func takeSlot() -> UInt32 {
        guard firstFree != FreeLink.end else {
            let slot = UInt32(slotCapacity)
            if slotCapacity < offsets.capacity, slotCapacity % Self.chunkSlots != 0 {
                slotCapacity += 1
            } else {
                extend(to: slotCapacity + 1)
            }
            willChange(slot)
            return slot
        }
        let slot = FreeLink.next(firstFree)
        willChange(slot)
        firstFree = offset(of: slot)
        return slot
    }

    /// Makes room for slots below `capacity`. They have no names yet.
    mutating func extend(to capacity: Int) {
        precondition(capacity <= Self.slotsMax, "a table has at most 2^30 slots")
        offsets.grow(toHold: capacity)
        slotCapacity = capacity
        snapshot.extend(to: (capacity + Self.chunkSlots - 1) / Self.chunkSlots)
    }

    mutating func pushFree(_ slot: UInt32) {
        setOffset(firstFree, of: slot)
        firstFree = FreeLink.to(slot)
    }

    @inline(__always)
    func offsetAddress(of slot: UInt32) -> UnsafeMutableRawPointer {
        unsafe offsets.address(of: Int(truncatingIfNeeded: slot), stride: 4, shift: Self.offsetsShift)
    }
    @inline(__always)
    func offset(of slot: UInt32) -> UInt32 {
        unsafe offsetAddress(of: slot).load(as: UInt32.self)
    }
    @inline(__always)
    func setOffset(_ offset: UInt32, of slot: UInt32) {
        unsafe offsetAddress(of: slot).storeBytes(of: offset, as: UInt32.self)
    }
}
