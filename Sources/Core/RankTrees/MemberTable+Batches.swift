import CIntrinsics

extension MemberTable {
    /// Number of names to look up at once: enough to hide the latency, few enough for the L1 cache.
    private static var groupSize: Int { 32 }

    /// Looks up many names: `slots[i]` becomes the slot of the name at `ranges[i]`, or `noSlot`, also for the empty name.
    /// In a large table this
    /// is two to three times as fast as single look-ups, because cache misses overlap.
    package func find(
        _ bytes: UnsafeRawBufferPointer, at ranges: UnsafeBufferPointer<Range<Int>>,
        into slots: UnsafeMutableBufferPointer<UInt32>
    ) {
        precondition(slots.count >= ranges.count)
        unsafe withUnsafeTemporaryAllocation(of: UInt64.self, capacity: Self.groupSize) { hashes in
            var start = 0
            while start < ranges.count {
                let end = min(start + Self.groupSize, ranges.count)
                unsafe findGroup(
                    bytes, at: UnsafeBufferPointer(rebasing: ranges[start..<end]), hashes: hashes.baseAddress!,
                    into: slots.baseAddress! + start)
                start = end
            }
        }
    }

    private func findGroup(
        _ bytes: UnsafeRawBufferPointer, at ranges: UnsafeBufferPointer<Range<Int>>,
        hashes: UnsafeMutablePointer<UInt64>, into slots: UnsafeMutablePointer<UInt32>
    ) {
        for place in ranges.indices {
            unsafe hashes[place] = hash(of: UnsafeRawBufferPointer(rebasing: bytes[ranges[place]]))
        }
        // In a loop of their own, more of these page walks overlap.
        for place in ranges.indices { unsafe index.prefetch(hash: hashes[place]) }
        for place in ranges.indices {
            let guess = unsafe ranges[place].isEmpty ? none : index.guess(hash: hashes[place])
            unsafe slots[place] = guess
            if guess < SlotTable.unsure { unsafe intrinsic_prefetch(offsetAddress(of: guess)) }
        }
        for place in ranges.indices where unsafe slots[place] < SlotTable.unsure {
            unsafe intrinsic_prefetch(names.address(of: offset(of: slots[place])))
        }
        for place in ranges.indices where unsafe slots[place] != none {
            let name = unsafe UnsafeRawBufferPointer(rebasing: bytes[ranges[place]])
            let guess = unsafe slots[place]
            if guess != SlotTable.unsure, unsafe isName(name, of: guess) { continue }
            unsafe slots[place] = find(name, hash: hashes[place]) ?? none
        }
    }

    /// Adds a slot to the index, which grows by a segment if necessary.
    @inline(__always)
    mutating func place(_ slot: UInt32, hash: UInt64) {
        while !index.insert(slot, hash: hash) { growIndex(at: hash) }
    }

    @inline(never)
    private mutating func growIndex(at hash: UInt64) {
        let slots = index.slots(inSegmentOf: hash)
        index.grow(at: hash, slots: slots, hashes: hashes(of: slots))
    }

    /// The name hashes of many slots. Each step fetches an offset and a name for later steps while it hashes.
    private func hashes(of slots: [UInt32]) -> [UInt64] {
        let ahead = 16
        return unsafe [UInt64](unsafeUninitializedCapacity: slots.count) { hashes, initialized in
            for place in slots.indices {
                if place &+ 2 * ahead < slots.count {
                    unsafe intrinsic_prefetch(offsetAddress(of: slots[place &+ 2 * ahead]))
                    unsafe intrinsic_prefetch(names.address(of: offset(of: slots[place &+ ahead])))
                }
                unsafe hashes[place] = hash(of: name(of: slots[place]))
            }
            initialized = slots.count
        }
    }
}
