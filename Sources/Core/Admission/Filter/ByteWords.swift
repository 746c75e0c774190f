// Tests of eight bytes at once.

extension UnsafeRawBufferPointer {
    /// The first byte is the lowest. Precondition: there are eight bytes from `index` on.
    @inline(__always)
    func word(at index: Int) -> UInt64 {
        assert(index >= 0 && index + 8 <= count)
        return UInt64(littleEndian: baseAddress.unsafelyUnwrapped.loadUnaligned(fromByteOffset: index, as: UInt64.self))
    }

    /// The place of the next of two characters, or the end.
    @inline(__always)
    func place(of one: Unicode.Scalar, or other: Unicode.Scalar, from start: Int) -> Int {
        var index = start
        while count &- index >= 8 {
            let found = word(at: index).marks(one, through: one) | word(at: index).marks(other, through: other)
            if found != 0 { return index &+ found.trailingZeroBitCount / 8 }
            index &+= 8
        }
        while index < count, self[index] != UInt8(ascii: one), self[index] != UInt8(ascii: other) { index += 1 }
        return index
    }
}

extension UInt64 {
    private static var ones: UInt64 { 0x0101_0101_0101_0101 }
    private static var highBits: UInt64 { ones << 7 }

    /// The number of ASCII bytes at the start.
    var asciiCount: Int { (self & .highBits).trailingZeroBitCount / 8 }

    /// Whether all bytes are ASCII letters, digits or `-`.
    var isPlain: Bool {
        (self | .ones &* 0x20).marks("a", through: "z") | marks("0", through: "9") | marks("-", through: "-")
            == .highBits
    }

    /// The high bit of each byte that is in a range of ASCII.
    @inline(__always)
    fileprivate func marks(_ first: Unicode.Scalar, through last: Unicode.Scalar) -> UInt64 {
        let low = self & ~Self.highBits
        let atLeast = low &+ Self.ones &* UInt64(0x80 - first.value)
        let beyond = low &+ Self.ones &* UInt64(0x7F - last.value)
        return atLeast & ~(beyond | self) & Self.highBits
    }
}
