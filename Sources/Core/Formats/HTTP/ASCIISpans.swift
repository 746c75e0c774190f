internal import CIntrinsics

/// Scans the text of a request 16 bytes at a time.
extension UnsafeRawBufferPointer {
    /// The offset of the first byte from `start` on that isn't in `lowest...0x7E`, or `count`.
    package func endOfASCII(from start: Int = 0, lowest: UInt8 = 0x20) -> Int {
        var index = start
        while count &- index >= 16 {
            let span = intrinsic_span16(baseAddress! + index, lowest, 0x7E)
            if span < 16 { return index &+ span }
            index &+= 16
        }
        while index < count, self[index] >= lowest, self[index] < 0x7F { index &+= 1 }
        return index
    }

    /// The offset of the first byte from `start` on that can't be in a header's name, or `count`.
    package func endOfToken(from start: Int) -> Int {
        var index = start
        if count &- index >= 16 { index &+= intrinsic_word_span16(baseAddress! + index) }
        while index < count, isTokenByte(self[index]) { index &+= 1 }
        return index
    }
}

/// Letters, digits and ``!#$%&'*+-.^_`|~`` (RFC 9110, 5.6.2).
private func isTokenByte(_ byte: UInt8) -> Bool {
    let bits: UInt64 = byte < 64 ? 0x03FF_6CFA_0000_0000 : 0x57FF_FFFF_C7FF_FFFE
    return byte < 128 && bits &>> UInt64(byte) & 1 != 0
}

/// Whether a byte can be in the header `Host`.
@inlinable
package func isHostByte(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
        UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "."), UInt8(ascii: "-"), UInt8(ascii: "_"),
        UInt8(ascii: ":"), UInt8(ascii: "["), UInt8(ascii: "]"):
        true
    default: false
    }
}
