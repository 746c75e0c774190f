/// Consecutive runs as `ByteWriter.writeRun` writes them. Ends at one that is cut off. Valid only while the bytes are.
@usableFromInline package struct ByteStrings {
    @usableFromInline let bytes: UnsafeRawBufferPointer
    /// Where the next run starts.
    @usableFromInline var offset: Int

    init(_ bytes: UnsafeRawBufferPointer, from offset: Int = 0) {
        self.bytes = bytes
        self.offset = offset
    }

    @inlinable package var byteCount: Int { bytes.count }

    @inlinable @inline(__always)
    package mutating func next() -> UnsafeRawBufferPointer? {
        guard offset < bytes.count else { return nil }
        var (count, start) = (Int(bytes[offset]), offset &+ 1)
        if count >= 0x80 {
            count &= 0x7F
            repeat {
                guard start < bytes.count, start &- offset < 5 else { return nil }
                count |= Int(bytes[start] & 0x7F) &<< (7 &* (start &- offset))
                start &+= 1
            } while bytes[start &- 1] >= 0x80
        }
        guard count <= bytes.count &- start else { return nil }
        offset = start &+ count
        return UnsafeRawBufferPointer(start: bytes.baseAddress.unsafelyUnwrapped + start, count: count)
    }

    /// Calls `body` with each two runs and their place, until it returns false. Returns whether it never did.
    @inline(__always) @discardableResult
    func forEachPair(_ body: (UnsafeRawBufferPointer, UnsafeRawBufferPointer, Range<Int>) -> Bool) -> Bool {
        var (runs, start) = (self, offset)
        while let first = runs.next(), let second = runs.next() {
            guard body(first, second, start..<runs.offset) else { return false }
            start = runs.offset
        }
        return true
    }

    /// The pair that starts with `name`, and how many are before it. Without one, the empty place at the end.
    @inline(__always)
    func find(_ name: UnsafeRawBufferPointer) -> (value: UnsafeRawBufferPointer?, place: Range<Int>, index: Int) {
        var (runs, start, index) = (self, offset, 0)
        while let other = runs.next(), let value = runs.next() {
            if other.hasBytes(of: name) { return (value, start..<runs.offset, index) }
            (start, index) = (runs.offset, index &+ 1)
        }
        return (nil, bytes.count..<bytes.count, index)
    }

    /// The size of a run with its length.
    @inline(__always)
    static func byteCount(of run: UnsafeRawBufferPointer) -> Int {
        run.count < 0x80 ? run.count + 1 : run.count + (70 - run.count.leadingZeroBitCount) / 7
    }
}

extension UnsafeRawBufferPointer {
    /// As `lexicographicallyPrecedes`, a word at a time.
    @inline(__always)
    func precedes(_ other: UnsafeRawBufferPointer) -> Bool {
        let end = Swift.min(count, other.count)
        var index = 0
        while index &+ 8 <= end {
            let own = loadUnaligned(fromByteOffset: index, as: UInt64.self)
            let theirs = other.loadUnaligned(fromByteOffset: index, as: UInt64.self)
            if own != theirs { return own.bigEndian < theirs.bigEndian }
            index &+= 8
        }
        while index < end, self[index] == other[index] { index &+= 1 }
        return index < end ? self[index] < other[index] : count < other.count
    }

    /// As `elementsEqual`, a word at a time.
    @inlinable @inline(__always)
    package func hasBytes(of other: UnsafeRawBufferPointer) -> Bool {
        guard count == other.count else { return false }
        var end = count
        // From the end, where similar names differ.
        while end >= 8 {
            end &-= 8
            let word = loadUnaligned(fromByteOffset: end, as: UInt64.self)
            if word != other.loadUnaligned(fromByteOffset: end, as: UInt64.self) { return false }
        }
        while end > 0 {
            end &-= 1
            if self[end] != other[end] { return false }
        }
        return true
    }
}
