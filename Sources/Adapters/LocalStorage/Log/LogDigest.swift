/// A fingerprint of groups, made of their positions and checksums.
///
/// A record enters the log only if it continues its shard's hash chain, and the group that closes the log has the digest of
/// all segments. If the next opening finds the same digest, it has found the same records and needn't hash them again.
struct LogDigest {
    private var sum: UInt64 = 0

    init() {}

    init(_ parts: [LogDigest]) { sum = parts.reduce(0) { $0 &+ $1.sum } }

    mutating func add(groupAt position: UInt64, checksum: UInt32) {
        let product = (position &* 0x9E37_79B9_7F4A_7C15 ^ UInt64(checksum)).multipliedFullWidth(
            by: 0xA076_1D64_78BD_642F)
        sum &+= product.high ^ product.low
    }

    /// The 32 bits that are stored. Never 0, which older versions write.
    var stored: Int { max(1, Int(sum >> 32)) }
}
