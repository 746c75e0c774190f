import CIntrinsics

/// Name hashes of a table that is being restored. Computed once, for the index and for other users.
@safe
package struct RestoredHashes: ~Copyable {
    package let slotCapacity: Int
    /// By slot. 0 for a slot without a name, and for a name with that hash (see `zeroes`).
    private let hashes: UnsafeMutablePointer<UInt64>
    private var zeroes: Set<UInt32> = []

    package init(slotCapacity: Int) {
        self.slotCapacity = slotCapacity
        unsafe hashes = HugePages.allocate(byteCount: slotCapacity * 8).bindMemory(
            to: UInt64.self, capacity: slotCapacity)
    }

    deinit { unsafe HugePages.retire(hashes, byteCount: slotCapacity * 8) }

    /// Reads the name hashes of slots. False if one of them has no name.
    package func read(_ slots: UnsafeBufferPointer<UInt32>, into target: UnsafeMutableBufferPointer<UInt64>) -> Bool {
        precondition(target.count >= slots.count)
        let ahead = 32
        for place in slots.indices {
            if place &+ ahead < slots.count { unsafe intrinsic_prefetch(hashes + Int(slots[place &+ ahead])) }
            guard let hash = unsafe hash(of: slots[place]) else { return false }
            unsafe target[place] = hash
        }
        return true
    }

    /// The hash of a slot's name; nil if it has none.
    @inline(__always)
    func hash(of slot: UInt32) -> UInt64? {
        guard Int(slot) < slotCapacity else { return nil }
        let hash = unsafe hashes[Int(slot)]
        return hash != 0 || zeroes.contains(slot) ? hash : nil
    }

    @inline(__always)
    fileprivate mutating func set(_ hash: UInt64, of slot: Int) {
        unsafe hashes[slot] = hash
        if hash == 0 { zeroes.insert(UInt32(slot)) }
    }

    fileprivate mutating func setHole(_ slot: Int) { unsafe hashes[slot] = 0 }
}

// Sound because the memory has a single owner.
extension RestoredHashes: @unchecked Sendable {}

extension MemberTable {
    /// Gives the next slot a name, or leaves it without one if `name` is empty. Restores the members of a small table
    /// to the slots they had. Names must be distinct. O(1).
    package mutating func restore(next name: UnsafeRawBufferPointer) {
        let slot = UInt32(slotCapacity)
        extend(to: slotCapacity + 1)
        guard unsafe !name.isEmpty else { return pushFree(slot) }
        setOffset(unsafe names.append(name), of: slot)
        place(slot, hash: unsafe hash(of: name))
        count += 1
    }

    /// Adds the names of a stored chunk (see `FrozenNames`) to a table that is being restored. Call it for all chunks
    /// in order, then call `finishRestore`. Names must be distinct.
    ///
    /// - Returns: the number of slots in the chunk; nil if it's malformed, which makes the table unusable
    package mutating func restore(
        chunk: Int, _ bytes: UnsafeRawBufferPointer, isWide: Bool = false, hashes: inout RestoredHashes
    ) -> Int? {
        precondition(chunk * Self.chunkSlots == slotCapacity, "chunks must be restored in order")
        let first = slotCapacity
        let end = min(first + Self.chunkSlots, hashes.slotCapacity)
        extend(to: end)
        var slot = first
        var position = 0
        while position < bytes.count {
            if !isWide, slot < end {
                let run = unsafe restoreRun(
                    UnsafeRawBufferPointer(rebasing: bytes[position...]), to: slot..<end, &hashes)
                (slot, position) = (slot + run.count, position + run.byteCount)
                if position == bytes.count { break }
            }
            guard slot < first + Self.chunkSlots,
                let (place, next) = unsafe FrozenNames.name(at: position, in: bytes, isWide: isWide)
            else { return nil }
            if slot >= end {
                // The slot lost its name after the snapshot began.
                guard place == nil else { return nil }
            } else if let place {
                let name = unsafe UnsafeRawBufferPointer(rebasing: bytes[place])
                setOffset(unsafe names.append(name), of: UInt32(slot))
                hashes.set(unsafe hash(of: name), of: slot)
                count += 1
            } else {
                pushFree(UInt32(slot))
                hashes.setHole(slot)
            }
            position = next
            slot += 1
        }
        for hole in slot..<max(slot, end) {
            pushFree(UInt32(hole))
            hashes.setHole(hole)
        }
        return slot - first
    }

    /// Restores as many names as the arena takes at once. The offsets of a chunk of slots are contiguous.
    @inline(never)
    private mutating func restoreRun(
        _ bytes: UnsafeRawBufferPointer, to slots: Range<Int>, _ hashes: inout RestoredHashes
    ) -> (count: Int, byteCount: Int) {
        let offsets = unsafe offsets.address(of: slots.lowerBound).assumingMemoryBound(to: UInt32.self)
        let seed = seed
        let run = unsafe names.appendRun(bytes, countMax: slots.count) { index, offset, name, length in
            unsafe offsets[index] = offset
            hashes.set(unsafe NameHash.hash(name, count: length, seed: seed), of: slots.lowerBound &+ index)
        }
        count += run.count
        return run
    }

    /// Ends a restore: names can be looked up from now on. Nothing counts as changed since the last snapshot. O(n).
    package mutating func finishRestore(hashes: borrowing RestoredHashes) {
        precondition(slotCapacity == hashes.slotCapacity, "chunks are missing")
        index.prepare(for: count, slotsBelow: slotCapacity)
        // Enough time for the memory to arrive.
        let ahead: UInt32 = 24
        for slot in 0..<UInt32(slotCapacity) {
            if let later = hashes.hash(of: slot &+ ahead) { index.prefetch(hash: later) }
            if let hash = hashes.hash(of: slot) { place(slot, hash: hash) }
        }
        snapshot.markAllClean()
    }
}
