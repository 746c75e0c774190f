// Works like `RankForest+Snapshots.swift`: `beginSnapshot` fixes the contents, and changed chunks are taken between
// commands. Before a command changes a chunk that hasn't been taken, a copy is set aside.

extension MemberTable {
    /// Number of slots in a chunk. Chunk `c` starts at slot `c * chunkSlots`.
    package static let chunkSlots = 1024

    package struct ChunkReference: Hashable, Sendable {
        package let chunk: Int
        /// Changed since the last snapshot began: get its contents from `takeSetAside` or `takeNextChunk`.
        package let isDirty: Bool
    }

    /// Fixes the contents of a snapshot and returns its chunks in slot order. All chunks are clean afterwards.
    /// O(chunks).
    package mutating func beginSnapshot() -> [ChunkReference] { snapshot.begin() }

    package var hasSetAside: Bool { snapshot.hasSetAside }

    /// The next chunk that a command has set aside. O(1).
    package mutating func takeSetAside() -> FrozenNames? { snapshot.popSetAside() }

    /// The next dirty chunk of the current snapshot, in any order; nil when all have been taken. O(chunk).
    package mutating func takeNextChunk() -> FrozenNames? {
        if let chunk = snapshot.popSetAside() { return chunk }
        return snapshot.nextPending().map { freeze(chunk: $0) }
    }

    /// Ends a snapshot. Precondition: all chunks have been taken.
    package mutating func endSnapshot() {
        precondition(snapshot.isActive && !snapshot.hasSetAside && snapshot.nextPending() == nil, "chunks are left")
        snapshot.end()
    }

    /// Abandons a snapshot: whatever was dirty when it began is dirty again. O(chunks).
    package mutating func abandonSnapshot() { snapshot.abandon() }

    /// Whether nothing has changed since the last snapshot began. O(chunks).
    package var isStored: Bool { snapshot.isClean }
    /// Marks everything as stored.
    package mutating func markStored() { snapshot.markAllClean() }

    /// Call this before changing side data of a slot. Its chunk counts as changed, and is set aside if it belongs to
    /// the current snapshot. O(1).
    package mutating func touch(_ slot: UInt32) {
        if Int(slot) < slotCapacity { willChange(slot) }
    }

    /// Call this before changing the name of a slot.
    mutating func willChange(_ slot: UInt32) {
        let chunk = Int(slot) / Self.chunkSlots
        if snapshot.willChange(chunk) { snapshot.setAside(freeze(chunk: chunk)) }
    }

    private func freeze(chunk: Int) -> FrozenNames {
        let first = chunk * Self.chunkSlots
        // If the chunk has grown since the snapshot began, it ends with slots without names, which `restore` accepts.
        let slots = UInt32(first)..<UInt32(min(first + Self.chunkSlots, slotCapacity))
        let isWide = hasUnusualNames && slots.contains { contains($0) && !(1...255 ~= (unsafe name(of: $0).count)) }
        let lengthBytes = isWide ? 3 : 1
        let byteCount = slots.reduce(0) { unsafe $0 &+ lengthBytes &+ (contains($1) ? name(of: $1).count : 0) }
        let bytes = unsafe [UInt8](unsafeUninitializedCapacity: byteCount) { bytes, initialized in
            var end = 0
            for slot in slots {
                let hasName = contains(slot)
                let name = unsafe hasName ? name(of: slot) : UnsafeRawBufferPointer(start: nil, count: 0)
                let length = isWide && hasName ? name.count &+ 1 : name.count
                unsafe bytes[end] = UInt8(truncatingIfNeeded: length)
                if isWide {
                    unsafe bytes[end + 1] = UInt8(truncatingIfNeeded: length >> 8)
                    unsafe bytes[end + 2] = UInt8(truncatingIfNeeded: length >> 16)
                }
                end &+= lengthBytes
                if let start = name.baseAddress {
                    unsafe NameArena.copy(start, to: bytes.baseAddress! + end, count: name.count)
                }
                end &+= name.count
            }
            initialized = end
        }
        return FrozenNames(chunk: chunk, bytes: bytes, isWide: isWide, slotCount: slots.count)
    }
}

/// The names of a chunk of slots at the time a snapshot began.
package struct FrozenNames: Sendable {
    package let chunk: Int
    /// For each slot a length byte and the name, or a zero byte without a name. Slots past the last one ever used may
    /// be missing.
    package let bytes: [UInt8]
    /// For a chunk with an unusual name: lengths have three bytes, and are one more than the name's.
    package let isWide: Bool
    package let slotCount: Int

    /// Calls `body` for every name with its slot, in slot order. The bytes are valid only during the call.
    package func forEach(_ body: (UInt32, UnsafeRawBufferPointer) -> Void) {
        unsafe bytes.withUnsafeBytes { bytes in
            var (slot, position) = (UInt32(chunk * MemberTable.chunkSlots), 0)
            while let (name, next) = unsafe Self.name(at: position, in: bytes, isWide: isWide) {
                if let name { unsafe body(slot, UnsafeRawBufferPointer(rebasing: bytes[name])) }
                (slot, position) = (slot + 1, next)
            }
        }
    }

    /// Where the name of the slot at a position is, and where the next slot begins. Nil at the end, and if it is cut off.
    @inline(__always)
    static func name(at position: Int, in bytes: UnsafeRawBufferPointer, isWide: Bool) -> (Range<Int>?, next: Int)? {
        let start = position + (isWide ? 3 : 1)
        guard start <= bytes.count else { return nil }
        var length = Int(unsafe bytes[position])
        if isWide { length |= unsafe Int(bytes[position + 1]) << 8 | Int(bytes[position + 2]) << 16 }
        if length == 0 { return (nil, start) }
        let end = start + length - (isWide ? 1 : 0)
        return end <= bytes.count && end - start <= MemberTable.nameBytesMax ? (start..<end, end) : nil
    }
}

/// Changed chunks, and progress of the current snapshot.
struct ChunkSnapshotState {
    private struct Flags: OptionSet {
        let rawValue: UInt8
        static let dirty = Flags(rawValue: 1)
        static let wasDirty = Flags(rawValue: 2)
        static let pending = Flags(rawValue: 4)
    }

    private(set) var isActive = false
    private var chunks: [Flags] = []
    private var next = 0
    private var setAside: [FrozenNames] = []

    var chunkCount: Int { chunks.count }
    var hasSetAside: Bool { !setAside.isEmpty }
    var memoryBytes: Int { chunks.capacity + setAside.reduce(0) { $0 + $1.bytes.capacity } }

    mutating func extend(to count: Int) {
        while chunks.count < count { chunks.append(.dirty) }
    }

    var isClean: Bool { !isActive && !chunks.contains { $0.contains(.dirty) } }

    mutating func markAllClean() {
        for chunk in chunks.indices { chunks[chunk] = [] }
    }

    mutating func begin() -> [MemberTable.ChunkReference] {
        precondition(!isActive, "a snapshot is in progress")
        isActive = true
        next = 0
        return chunks.indices.map { chunk in
            let isDirty = chunks[chunk].contains(.dirty)
            chunks[chunk] = isDirty ? [.wasDirty, .pending] : []
            return MemberTable.ChunkReference(chunk: chunk, isDirty: isDirty)
        }
    }

    mutating func end() {
        isActive = false
        setAside = []
    }

    mutating func abandon() {
        precondition(isActive)
        for chunk in chunks.indices where !chunks[chunk].isDisjoint(with: [.dirty, .wasDirty]) {
            chunks[chunk] = .dirty
        }
        end()
    }

    /// Marks a chunk as changed. True if it must be set aside first.
    mutating func willChange(_ chunk: Int) -> Bool {
        if chunks[chunk] == .dirty { return false }
        let isPending = chunks[chunk].contains(.pending)
        chunks[chunk].remove(.pending)
        chunks[chunk].insert(.dirty)
        return isPending
    }

    mutating func setAside(_ names: FrozenNames) { setAside.append(names) }
    mutating func popSetAside() -> FrozenNames? { setAside.popLast() }

    /// The next chunk to take. It counts as taken from now on.
    mutating func nextPending() -> Int? {
        while next < chunks.count {
            next += 1
            if chunks[next - 1].contains(.pending) {
                chunks[next - 1].remove(.pending)
                return next - 1
            }
        }
        return nil
    }
}
