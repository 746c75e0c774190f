/// An IP address, of version 4 or 6.
///
/// Both are stored in 128 bits, version 4 as `::ffff:a.b.c.d`. So the two ways in which a socket may report the same
/// client are equal by construction, and neither evades a rule about the other.
package struct IPAddress: Hashable, Sendable, Comparable {
    /// The first and last 64 bits.
    package let high: UInt64
    package let low: UInt64

    /// An address of version 6; `::ffff:a.b.c.d` counts as version 4.
    package init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    /// An address of version 4.
    package init(v4: UInt32) { self.init(high: 0, low: 0xFFFF_0000_0000 | UInt64(v4)) }

    /// - Parameter bytes: 4 or 16 bytes in network order, as in `in_addr` and `in6_addr`; nil for any other number
    package init?(bytes: some Collection<UInt8>) {
        guard bytes.count == 4 || bytes.count == 16 else { return nil }
        if bytes.count == 4 {
            self.init(v4: bytes.reduce(0) { $0 << 8 | UInt32($1) })
        } else {
            self.init(
                high: bytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) },
                low: bytes.suffix(8).reduce(0) { $0 << 8 | UInt64($1) })
        }
    }

    package var isV4: Bool { high == 0 && low >> 32 == 0xFFFF }

    /// The 32 bits of a version 4 address; nil for version 6.
    package var v4: UInt32? { isV4 ? UInt32(truncatingIfNeeded: low) : nil }

    /// All 16 bytes in network order, also for version 4. Hashes are made of them.
    package var bytes: [UInt8] {
        (0..<16).map { (index: Int) -> UInt8 in
            let shift: Int = 56 - index % 8 * 8
            return UInt8(truncatingIfNeeded: (index < 8 ? high : low) >> shift)
        }
    }

    /// The address that a rate limit counts: the address itself, or in version 6 its /64, since a subscriber gets a /64
    /// and can use all its 2⁶⁴ addresses.
    package var limited: IPAddress { isV4 ? self : IPAddress(high: high, low: 0) }

    /// Identifies what gets one fair share: the address, or in version 6 its /48, the most that a subscriber gets.
    package var site: UInt64 { isV4 ? low : high | 0xFFFF }

    package static func < (left: IPAddress, right: IPAddress) -> Bool {
        (left.high, left.low) < (right.high, right.low)
    }
}
