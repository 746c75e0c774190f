extension UnsafeRawBufferPointer {
    @inlinable @inline(__always)
    package func part(_ range: Range<Int>) -> UnsafeRawBufferPointer { UnsafeRawBufferPointer(rebasing: self[range]) }

    @inlinable @inline(__always)
    package func part(from offset: Int) -> UnsafeRawBufferPointer { part(offset..<count) }

    /// All bytes, if none is this ASCII character. Compares eight at a time.
    package func count(before character: Unicode.Scalar) -> Int {
        let (ones, byte): (UInt64, UInt8) = (0x0101_0101_0101_0101, UInt8(ascii: character))
        var index = 0
        while count &- index >= 8 {
            let word: UInt64 =
                loadUnaligned(fromByteOffset: index, as: UInt64.self).littleEndian ^ (ones &* UInt64(byte))
            let zeros: UInt64 = (word &- ones) & ~word & (ones << 7)
            if zeros != 0 { return index &+ zeros.trailingZeroBitCount >> 3 }
            index &+= 8
        }
        while index < count, self[index] != byte { index &+= 1 }
        return index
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
