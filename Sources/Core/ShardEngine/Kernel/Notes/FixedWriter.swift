/// Writes the layouts of `ByteWriter` into the caller's memory. Traps if that is too small.
struct FixedWriter {
    typealias Bytes = UnsafeRawBufferPointer

    private let start: UnsafeMutableRawPointer
    private let capacity: Int
    private(set) var count = 0

    /// Precondition: the memory isn't empty.
    @inline(__always)
    init(_ memory: UnsafeMutableRawBufferPointer) { (start, capacity) = (memory.baseAddress!, memory.count) }

    /// Lends a writer. Up to 1 KiB, its memory is on the stack.
    @inline(__always)
    static func with<Result>(capacity: Int, _ body: (inout FixedWriter) -> Result) -> Result {
        withUnsafeTemporaryAllocation(byteCount: capacity, alignment: 8) { memory in
            var writer = FixedWriter(memory)
            return body(&writer)
        }
    }

    var bytes: Bytes { Bytes(start: start, count: count) }

    @inline(__always)
    mutating func write<Integer: FixedWidthInteger & BitwiseCopyable>(_ value: Integer) {
        advance(by: MemoryLayout<Integer>.size).storeBytes(of: value.littleEndian, as: Integer.self)
    }

    @inline(__always)
    mutating func writeVarint(_ value: UInt64) {
        var rest = value
        while rest >= 0x80 {
            write(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        write(UInt8(truncatingIfNeeded: rest))
    }

    @inline(__always)
    mutating func write(bytes: Bytes) {
        if let source = bytes.baseAddress { advance(by: bytes.count).copyMemory(from: source, byteCount: bytes.count) }
    }

    @inline(__always)
    mutating func writeRun(_ bytes: Bytes) {
        writeVarint(UInt64(bytes.count))
        write(bytes: bytes)
    }

    /// Replaces written bytes by two runs.
    mutating func replace(_ range: Range<Int>, with first: Bytes, _ second: Bytes) {
        let end = range.lowerBound + ByteStrings.byteCount(of: first) + ByteStrings.byteCount(of: second)
        let restCount = count - range.upperBound
        precondition(restCount >= 0 && end + restCount <= capacity)
        (start + end).copyMemory(from: start + range.upperBound, byteCount: restCount)
        count = range.lowerBound
        writeRun(first)
        writeRun(second)
        count += restCount
    }

    @inline(__always)
    private mutating func advance(by byteCount: Int) -> UnsafeMutableRawPointer {
        precondition(byteCount <= capacity - count)
        defer { count += byteCount }
        return start + count
    }
}
