/// The bytes of names, each after a length byte, at 4-byte offsets in chunks. An *unusual* name, which is empty or has more than
/// 255 bytes, comes after a zero byte and three bytes of length.
///
/// A removed name is waste until its chunk is compacted: names in use move to the last chunk, then the memory is
/// released. So compaction never copies more than one chunk, and does that in slices.
/// Invariant: `live` is the size of the names in a chunk that slots refer to.
@safe
struct NameArena: ~Copyable {
    /// The place of a name: chunk, and 4-byte unit in it. The top bit is free for the caller, which leaves 8 GiB.
    typealias Offset = UInt32

    static let unitBytes = 4
    private static let unitShift = 2
    static let nameBytesMax = 1 << 16
    private static let offsetsMax = 1 << 31

    let chunkShift: Int
    private var chunks: UnsafeMutablePointer<Chunk>
    private(set) var chunkCount = 0
    private var chunkCapacity = 1
    private var freeChunks: [Int] = []
    private var tail = -1
    private(set) var usedBytes = 0
    private(set) var liveBytes = 0
    /// `liveBytes` without lengths and padding.
    private(set) var nameBytes = 0
    private(set) var memoryBytes = 0
    /// Whether it has ever had one.
    private(set) var hasUnusualNames = false

    @safe
    struct Chunk {
        var base: UnsafeMutableRawPointer
        var capacity: Int
        var used = 0
        var live = 0
    }

    /// - Parameter chunkShift: log2 of the number of units in a chunk
    init(chunkShift: Int) {
        precondition(Self.unitBytes << chunkShift > 255)
        self.chunkShift = chunkShift
        unsafe chunks = .allocate(capacity: chunkCapacity)
    }

    deinit {
        for index in 0..<chunkCount where !freeChunks.contains(index) {
            unsafe HugePages.retire(chunks[index].base, byteCount: chunks[index].capacity)
        }
        unsafe chunks.deallocate()
    }

    private var chunkBytes: Int { Self.unitBytes << chunkShift }
    var wastedBytes: Int { usedBytes - liveBytes }

    @inline(__always)
    private func size(ofName count: Int) -> Int {
        (count &+ (1...255 ~= count ? 1 : 4) &+ (Self.unitBytes - 1)) & ~(Self.unitBytes - 1)
    }

    /// The address of a name's length byte.
    @inline(__always)
    func address(of offset: Offset) -> UnsafeMutableRawPointer {
        let offset = Int(truncatingIfNeeded: offset)
        return unsafe chunks[offset &>> chunkShift].base + (offset & ~(-1 &<< chunkShift)) &* Self.unitBytes
    }

    /// A stored name. Valid until the arena changes.
    @inline(__always)
    func name(at offset: Offset) -> UnsafeRawBufferPointer {
        let address = unsafe address(of: offset)
        let count = Int(unsafe address.load(as: UInt8.self))
        if _fastPath(count > 0) { return unsafe UnsafeRawBufferPointer(start: address + 1, count: count) }
        return unsafe UnsafeRawBufferPointer(
            start: address + 4, count: Int(UInt32(littleEndian: address.load(as: UInt32.self)) >> 8))
    }

    /// Precondition: the name fits into a chunk.
    @inline(__always)
    mutating func append(_ name: UnsafeRawBufferPointer) -> Offset {
        let size = size(ofName: name.count)
        if unsafe tail < 0 || chunks[tail].used &+ size > chunks[tail].capacity { makeRoom(for: size) }
        let chunk = unsafe chunks + tail
        let used = unsafe chunk.pointee.used
        let address = unsafe chunk.pointee.base + used
        let offset = Offset(truncatingIfNeeded: tail &<< chunkShift &+ used &>> Self.unitShift)
        unsafe chunk.pointee.used &+= size
        unsafe chunk.pointee.live &+= size
        usedBytes &+= size
        liveBytes &+= size
        nameBytes &+= name.count
        if _fastPath(1...255 ~= name.count) {
            unsafe address.storeBytes(of: UInt8(name.count), as: UInt8.self)
            unsafe Self.copy(name.baseAddress!, to: address + 1, count: name.count)
        } else {
            unsafe address.storeBytes(of: UInt32(name.count << 8).littleEndian, as: UInt32.self)
            unsafe UnsafeMutableRawBufferPointer(start: address + 4, count: name.count).copyMemory(from: name)
            hasUnusualNames = true
        }
        return offset
    }

    /// Appends names that each follow a length byte, and tells `body` the number, offset and bytes of each. Stops at a zero
    /// length, and shortly before the end of `bytes` or of the last chunk, because it copies whole vectors.
    @inline(__always)
    mutating func appendRun(
        _ bytes: UnsafeRawBufferPointer, countMax: Int, _ body: (Int, Offset, UnsafeRawPointer, _ length: Int) -> Void
    ) -> (count: Int, byteCount: Int) {
        typealias Vector = SIMD16<UInt8>
        guard tail >= 0, let source = bytes.baseAddress else { return (0, 0) }
        let (chunk, firstOffset, recordBytesMax) = unsafe (chunks[tail], tail << chunkShift, 256)
        let (lastRead, lastUsed) = (bytes.count - recordBytesMax, chunk.capacity - recordBytesMax)
        var (count, read, used) = (0, 0, chunk.used)
        while count < countMax, read <= lastRead, used <= lastUsed {
            let length = unsafe Int(source.load(fromByteOffset: read, as: UInt8.self))
            if length == 0 { break }
            var copied = 0
            repeat {
                unsafe (chunk.base + (used &+ copied)).copyMemory(
                    from: source + (read &+ copied), byteCount: Vector.scalarCount)
                copied &+= Vector.scalarCount
            } while copied <= length
            unsafe body(
                count, Offset(truncatingIfNeeded: firstOffset &+ used &>> Self.unitShift), source + (read &+ 1), length)
            (count, read, used) = (count &+ 1, read &+ 1 &+ length, used &+ size(ofName: length))
        }
        unsafe chunks[tail].used = used
        unsafe chunks[tail].live += used - chunk.used
        usedBytes += used - chunk.used
        liveBytes += used - chunk.used
        nameBytes += read - count
        return (count, read)
    }

    @inline(never)
    private mutating func makeRoom(for size: Int) {
        if tail < 0 || (unsafe chunks[tail].used) + size > chunkBytes { openChunk() }
        while unsafe chunks[tail].used + size > chunks[tail].capacity { growTail() }
    }

    /// Copies a name. Most are short, and two overlapping loads and stores are faster than a call.
    @inline(__always)
    static func copy(_ source: UnsafeRawPointer, to target: UnsafeMutableRawPointer, count: Int) {
        guard 8...16 ~= count else { return unsafe target.copyMemory(from: source, byteCount: count) }
        let first = unsafe source.loadUnaligned(as: UInt64.self)
        let last = unsafe source.loadUnaligned(fromByteOffset: count &- 8, as: UInt64.self)
        unsafe target.storeBytes(of: first, as: UInt64.self)
        unsafe target.storeBytes(of: last, toByteOffset: count &- 8, as: UInt64.self)
    }

    /// Counts a name as waste.
    mutating func discard(_ offset: Offset) {
        let count = unsafe name(at: offset).count
        let size = size(ofName: count)
        unsafe chunks[Int(offset) >> chunkShift].live -= size
        liveBytes -= size
        nameBytes -= count
    }

    private mutating func openChunk() {
        // A small arena gets a small chunk: a table of ten names shouldn't take 2 MB.
        let capacity = min(chunkBytes, max(64, liveBytes / 2))
        let chunk = unsafe Chunk(base: HugePages.allocate(byteCount: capacity), capacity: capacity)
        memoryBytes += capacity
        if let free = freeChunks.popLast() {
            unsafe chunks[free] = chunk
            tail = free
            return
        }
        precondition((chunkCount + 1) << chunkShift <= Self.offsetsMax, "an arena holds at most 8 GiB of names")
        if chunkCount == chunkCapacity {
            let grown = UnsafeMutablePointer<Chunk>.allocate(capacity: chunkCapacity * 2)
            unsafe grown.update(from: chunks, count: chunkCount)
            unsafe chunks.deallocate()
            unsafe chunks = grown
            chunkCapacity *= 2
        }
        unsafe chunks[chunkCount] = chunk
        tail = chunkCount
        chunkCount += 1
    }

    private mutating func growTail() {
        let capacity = unsafe min(chunkBytes, chunks[tail].capacity * 2)
        let grown = unsafe HugePages.allocate(byteCount: capacity)
        unsafe grown.copyMemory(from: chunks[tail].base, byteCount: chunks[tail].used)
        unsafe chunks[tail].base.deallocate()
        unsafe memoryBytes += capacity - chunks[tail].capacity
        unsafe chunks[tail].base = grown
        unsafe chunks[tail].capacity = capacity
    }

    // MARK: Compaction

    /// The chunk with the highest share of waste. Nothing is appended to it from now on.
    mutating func chooseVictim() -> Int? {
        var victim: Int?
        var worst = 0.0
        for index in 0..<chunkCount where !freeChunks.contains(index) {
            let chunk = unsafe chunks[index]
            let waste = chunk.used == 0 ? 0 : Double(chunk.used - chunk.live) / Double(chunk.used)
            if waste > worst { (victim, worst) = (index, waste) }
        }
        if victim == tail { tail = -1 }
        return victim
    }

    func usedBytes(ofChunk index: Int) -> Int { unsafe chunks[index].used }
    func liveBytes(ofChunk index: Int) -> Int { unsafe chunks[index].live }

    /// The name at a byte position in a chunk, its offset, and the position of the next one.
    func record(inChunk index: Int, at position: Int) -> (name: UnsafeRawBufferPointer, offset: Offset, next: Int) {
        let offset = Offset(index << chunkShift + position / Self.unitBytes)
        let name = unsafe name(at: offset)
        return unsafe (name, offset, position + size(ofName: name.count))
    }

    /// Releases the memory of a chunk. Precondition: all its names have been moved.
    mutating func freeChunk(_ index: Int) {
        precondition(liveBytes(ofChunk: index) == 0, "the chunk still contains a name")
        unsafe chunks[index].base.deallocate()
        unsafe memoryBytes -= chunks[index].capacity
        unsafe usedBytes -= chunks[index].used
        freeChunks.append(index)
    }
}
