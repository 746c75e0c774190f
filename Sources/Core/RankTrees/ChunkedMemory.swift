import Glibc

/// Raw memory for elements of one size, numbered from 0, that grows without moving existing elements.
///
/// Elements are stored in chunks of a power-of-two size, so growing adds a chunk and never copies the others. Only the
/// first chunk starts small and doubles in place, up to 1 MiB, so that a small board takes little memory. An empty one
/// allocates nothing.
/// Large chunks are aligned to huge pages, which saves a page walk on nearly every access of a large board.
/// Invariant: every element below `capacity` has an address, which stays valid until the next `grow`.
@safe
struct ChunkedMemory: ~Copyable {
    private(set) var capacity = 0
    private let stride: Int
    private let shift: Int
    private let fill: UInt8?
    /// Nil without chunks.
    private var chunks: UnsafeMutablePointer<UnsafeMutableRawPointer>?
    private var chunkCount = 0
    private var tableCapacity = 1

    private static let cacheLineBytes = 64
    /// Beyond this size the first chunk grows to its full size at once, so that it's never copied again.
    private static let doublingBytesMax = 1 << 20
    /// Size of the allocator's smallest block.
    private static let firstBytes = 16

    /// - Parameters:
    ///   - stride: size of an element in bytes, a multiple of 4
    ///   - chunkShift: log2 of the number of elements in a chunk
    ///   - fill: initial value of each byte; nil to leave new memory untouched
    init(stride: Int, chunkShift: Int, fill: UInt8?) {
        self.stride = stride
        self.shift = chunkShift
        self.fill = fill
    }

    deinit {
        guard let chunks = unsafe chunks else { return }
        let chunkBytes = min(capacity, 1 << shift) * stride
        for index in 0..<chunkCount { unsafe HugePages.retire(chunks[index], byteCount: chunkBytes) }
        unsafe chunks.deallocate()
    }

    /// Address of an element below `capacity`.
    @inline(__always)
    func address(of element: Int) -> UnsafeMutableRawPointer {
        unsafe address(of: element, stride: stride, shift: shift)
    }

    /// The same for callers whose sizes are constants, which saves two loads and a multiplication.
    @inline(__always)
    func address(of element: Int, stride: Int, shift: Int) -> UnsafeMutableRawPointer {
        unsafe chunks.unsafelyUnwrapped[element &>> shift] + (element & ~(-1 &<< shift)) &* stride
    }

    /// Makes room for at least `count` elements. Copies at most 1 MiB; the cost of a new chunk is its page faults.
    mutating func grow(toHold count: Int) {
        while capacity < count {
            if capacity >= 1 << shift { addChunk() } else { growFirstChunk(toHold: count) }
        }
    }

    private mutating func growFirstChunk(toHold count: Int) {
        var elements = max(capacity * 2, Self.firstBytes / stride, 1)
        while elements < count && elements * stride <= Self.doublingBytesMax { elements *= 2 }
        if elements * stride > Self.doublingBytesMax { elements = 1 << shift }
        elements = min(elements, 1 << shift)
        let grown = unsafe allocate(elements: elements)
        let chunks = unsafe self.chunks ?? .allocate(capacity: 1)
        if capacity > 0 {
            unsafe grown.copyMemory(from: chunks[0], byteCount: capacity * stride)
            unsafe chunks[0].deallocate()
        }
        if let fill { unsafe memset(grown + capacity * stride, Int32(fill), (elements - capacity) * stride) }
        unsafe chunks[0] = grown
        unsafe self.chunks = chunks
        chunkCount = 1
        capacity = elements
    }

    /// Precondition: the first chunk has its full size.
    private mutating func addChunk() {
        var chunks = unsafe self.chunks.unsafelyUnwrapped
        if chunkCount == tableCapacity {
            let table = UnsafeMutablePointer<UnsafeMutableRawPointer>.allocate(capacity: tableCapacity * 2)
            unsafe table.update(from: chunks, count: chunkCount)
            unsafe chunks.deallocate()
            unsafe chunks = table
            unsafe self.chunks = table
            tableCapacity *= 2
        }
        let chunk = unsafe allocate(elements: 1 << shift)
        if let fill { unsafe memset(chunk, Int32(fill), stride << shift) }
        unsafe chunks[chunkCount] = chunk
        chunkCount += 1
        capacity += 1 << shift
    }

    private func allocate(elements: Int) -> UnsafeMutableRawPointer {
        let bytes = elements * stride
        guard bytes >= HugePages.byteCount else {
            return .allocate(byteCount: bytes, alignment: bytes >= 4096 ? Self.cacheLineBytes : 16)
        }
        return unsafe HugePages.allocate(byteCount: bytes)
    }
}
