internal import CIntrinsics

extension UnsafeRawBufferPointer {
    @inlinable @inline(__always)
    package func part(_ range: Range<Int>) -> UnsafeRawBufferPointer { UnsafeRawBufferPointer(rebasing: self[range]) }

    @inlinable @inline(__always)
    package func part(from offset: Int) -> UnsafeRawBufferPointer { part(offset..<count) }

    /// All bytes, if none is this ASCII character. Compares 16 at a time.
    package func count(before character: Unicode.Scalar) -> Int {
        let byte = UInt8(ascii: character)
        guard count >= 16 else { return firstIndex(of: byte) ?? count }
        var index = 0
        while true {
            // The range wraps around, and so has all other bytes.
            let span = intrinsic_span16(baseAddress! + index, byte &+ 1, byte &- 1)
            if span < 16 || index == count &- 16 { return index &+ span }
            index = Swift.min(index &+ 16, count &- 16)
        }
    }

    package func has(_ character: Unicode.Scalar) -> Bool { count(before: character) < count }
}

extension String {
    /// For work on each row. Iterating over `utf8` takes several times as long.
    @inlinable @inline(__always)
    package func scanned<Value>(_ body: (UnsafeRawBufferPointer) -> Value) -> Value {
        var text = self
        return text.withUTF8 { body(UnsafeRawBufferPointer($0)) }
    }
}
