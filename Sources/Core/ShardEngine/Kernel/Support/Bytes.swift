import ShardModel

extension [UInt8] {
    /// Like `withUnsafeBytes`, but keeps the type of the error.
    @inline(__always)
    func withBytes<Value, Failure>(_ body: (UnsafeRawBufferPointer) throws(Failure) -> Value) throws(Failure) -> Value {
        try withUnsafeBufferPointer { bytes throws(Failure) in try body(UnsafeRawBufferPointer(bytes)) }
    }

    /// Replaces the contents, and keeps the memory.
    @inline(__always)
    mutating func overwrite(with bytes: UnsafeRawBufferPointer) {
        if count == bytes.count { return withUnsafeMutableBytes { $0.copyMemory(from: bytes) } }
        removeAll(keepingCapacity: true)
        append(contentsOf: bytes)
    }
}

/// Reusable memory for a short text, whose address stays the same until it is resized.
struct ScratchBytes: ~Copyable {
    private var storage = UnsafeMutableRawBufferPointer(start: nil, count: 0)
    private var count = 0

    deinit { storage.deallocate() }

    var bytes: UnsafeRawBufferPointer { UnsafeRawBufferPointer(start: storage.baseAddress, count: count) }

    /// Keeps the bytes that still fit.
    @inline(__always)
    mutating func resize(to count: Int) -> UnsafeMutableRawBufferPointer {
        if count > storage.count {
            let larger = UnsafeMutableRawBufferPointer.allocate(byteCount: 2 * count, alignment: 8)
            larger.copyMemory(from: bytes)
            storage.deallocate()
            storage = larger
        }
        self.count = count
        return UnsafeMutableRawBufferPointer(start: storage.baseAddress, count: count)
    }

    /// Returns false if it already has these bytes.
    @inline(__always)
    mutating func replace(with other: UnsafeRawBufferPointer) -> Bool {
        if bytes.hasBytes(of: other) { return false }
        resize(to: other.count).copyMemory(from: other)
        return true
    }
}

extension UnsafeRawBufferPointer {
    subscript(slice: Submission.Slice) -> UnsafeRawBufferPointer {
        slice.isEmpty
            ? UnsafeRawBufferPointer(start: nil, count: 0)
            : UnsafeRawBufferPointer(rebasing: self[Int(slice.offset)..<Int(slice.offset) + Int(slice.count)])
    }
}
