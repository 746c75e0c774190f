import CIntrinsics

extension SlotTable {
    /// A part of the table: lines of cells. Each cell has a slot in its lower bits, and bits of the hash above it.
    @safe
    struct Segment {
        static let empty = UInt32.max
        /// A removed slot. Occurs only in lines that have been full, where a search must continue with the next line.
        static let tombstone = UInt32.max - 1
        static let lineCells = 16
        /// Average number of used cells per line in a full segment.
        static let lineCellsMax = 14

        private let base: UnsafeMutablePointer<UInt32>
        let lines: UInt32
        /// Number of slots and tombstones.
        var used: UInt32 = 0
        /// Number of top bits of the hash that all slots of this segment share.
        let depth: UInt8
        private(set) var slotBits: UInt8
        private let isPooled: Bool

        init(lines: Int, depth: UInt8, slotBits: UInt8, in pool: LinePool?) {
            let pool = lines * 64 <= HugePages.byteCount ? pool : nil
            let memory = unsafe pool?.allocate(byteCount: lines * 64) ?? .allocate(byteCount: lines * 64, alignment: 64)
            isPooled = pool != nil
            unsafe base = memory.bindMemory(to: UInt32.self, capacity: lines * Self.lineCells)
            unsafe base.initialize(repeating: Self.empty, count: lines * Self.lineCells)
            self.lines = UInt32(lines)
            self.depth = depth
            self.slotBits = slotBits
        }

        func free(in pool: LinePool?) {
            if isPooled { unsafe pool?.release(base, byteCount: Int(lines) * 64) } else { unsafe base.deallocate() }
        }

        @inline(__always) var slotMask: UInt32 { UInt32(1) &<< UInt32(slotBits) &- 1 }

        @inline(__always)
        func cell(_ slot: UInt32, hash: UInt64) -> UInt32 {
            (UInt32(truncatingIfNeeded: hash) &<< UInt32(slotBits)) | slot
        }

        /// The line where the search for a hash starts. The top bits of the hash select the segment, and the lowest are
        /// stored in the cell.
        @inline(__always)
        func firstLine(of hash: UInt64) -> Int {
            let fraction = UInt64(truncatingIfNeeded: UInt32(truncatingIfNeeded: hash >> 12))
            return Int(truncatingIfNeeded: (fraction &* UInt64(lines)) >> 32)
        }

        @inline(__always)
        func line(after line: Int) -> Int { line &+ 1 == Int(lines) ? 0 : line &+ 1 }

        @inline(__always)
        func address(ofLine line: Int) -> UnsafePointer<UInt32> { unsafe UnsafePointer(base + line &* Self.lineCells) }

        @inline(__always)
        subscript(line: Int, lane: Int) -> UInt32 {
            get { unsafe base[line &* Self.lineCells &+ lane] }
            nonmutating set { unsafe base[line &* Self.lineCells &+ lane] = newValue }
        }

        /// A bit for each lane of a line whose bits under `mask` equal `cell`.
        @inline(__always)
        func lanes(ofLine line: Int, with cell: UInt32, mask: UInt32 = .max) -> UInt32 {
            unsafe intrinsic_matches16(address(ofLine: line), mask, cell)
        }

        /// A bit for each lane that may contain the slot of a hash. May include empty cells and tombstones.
        @inline(__always)
        func candidates(inLine line: Int, for hash: UInt64) -> UInt32 {
            lanes(ofLine: line, with: cell(0, hash: hash), mask: ~slotMask)
        }

        @inline(__always)
        func hasEmpty(inLine line: Int) -> Bool { lanes(ofLine: line, with: Self.empty) != 0 }

        /// Fills a new segment. Counting the cells of each line is faster than searching a line that was just written.
        mutating func fill(slots: ArraySlice<UInt32>, hashes: ArraySlice<UInt64>) {
            precondition(used == 0 && slots.count <= Int(lines) * Self.lineCellsMax, "the new segment is too small")
            used = UInt32(slots.count)
            let segment = self
            unsafe withUnsafeTemporaryAllocation(of: UInt8.self, capacity: Int(lines)) { counts in
                unsafe counts.initialize(repeating: 0)
                for (slot, hash) in zip(slots, hashes) {
                    var line = segment.firstLine(of: hash)
                    while unsafe counts[line] == UInt8(Self.lineCells) { line = segment.line(after: line) }
                    let lane = unsafe counts[line]
                    segment[line, Int(lane)] = segment.cell(slot, hash: hash)
                    unsafe counts[line] = lane &+ 1
                }
            }
        }

        /// Makes room in the cells for higher slots, at the expense of hash bits.
        mutating func widen(for slot: UInt32) {
            let mask = slotMask
            let wider = UInt8(32 - (slot + 2).leadingZeroBitCount)
            let shift = UInt32(wider - slotBits)
            let base = unsafe base
            for index in 0..<(Int(lines) * Self.lineCells) {
                let cell = unsafe base[index]
                unsafe base[index] = cell < Self.tombstone ? (cell & ~mask) &<< shift | cell & mask : cell
            }
            slotBits = wider
        }

        func slots() -> [UInt32] {
            let mask = slotMask
            let cells = unsafe UnsafeBufferPointer(start: base, count: Int(lines) * Self.lineCells)
            return unsafe [UInt32](unsafeUninitializedCapacity: cells.count) { slots, initialized in
                var count = 0
                // Without a branch, which would be mispredicted once in every line.
                for index in cells.indices {
                    let cell = unsafe cells[index]
                    unsafe slots[count] = cell & mask
                    count &+= cell < Self.tombstone ? 1 : 0
                }
                initialized = count
            }
        }

        func usedCells() -> Int {
            (0..<(Int(lines) * Self.lineCells)).count { unsafe base[$0] != Self.empty }
        }
    }
}
