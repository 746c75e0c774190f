import ShardModel

/// Hashes words into two independent lanes by multiplication and folding.
struct ContentHasher {
    private var low: UInt64
    private var high: UInt64

    init(seed: UInt64) {
        low = seed ^ 0x9E37_79B9_7F4A_7C15
        high = seed ^ 0xC2B2_AE3D_27D4_EB4F
    }

    @inline(__always)
    mutating func combine(_ word: UInt64) {
        low = Self.fold(low ^ word, 0xA076_1D64_78BD_642F)
        high = Self.fold(high ^ word, 0xE703_7ED1_A0B4_28DB)
    }

    @inline(__always)
    func finalize() -> ContentHash {
        ContentHash(low: Self.fold(low, 0x8EBC_6AF0_9C88_C6E3), high: Self.fold(high, 0x5899_65CC_7537_4CC3))
    }

    /// Hashes the length, each whole word and each remaining byte.
    @inline(__always)
    static func hash(of bytes: UnsafeRawBufferPointer) -> ContentHash {
        var hasher = ContentHasher(seed: 0)
        hasher.combine(UInt64(bytes.count))
        for word in 0..<bytes.count / 8 {
            hasher.combine(bytes.loadUnaligned(fromByteOffset: 8 &* word, as: UInt64.self).littleEndian)
        }
        for index in (bytes.count & ~7)..<bytes.count { hasher.combine(UInt64(bytes[index])) }
        return hasher.finalize()
    }

    @inline(__always)
    private static func fold(_ left: UInt64, _ right: UInt64) -> UInt64 {
        let (high, low) = left.multipliedFullWidth(by: right)
        return high ^ low ^ left
    }
}
