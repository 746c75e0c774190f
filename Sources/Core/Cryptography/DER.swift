/// Encodes the few ASN.1 values in which libcrypto takes keys and signatures.
enum DER {
    /// An unsigned number: without leading zeros, except for one before a highest bit.
    static func integer(_ number: some Collection<UInt8>) -> [UInt8] {
        var digits = Array(number.drop { $0 == 0 })
        if digits.first ?? 0x80 >= 0x80 { digits.insert(0, at: 0) }
        return value(0x02, digits)
    }

    static func bitString(_ bytes: [UInt8]) -> [UInt8] { value(0x03, [0] + bytes) }
    static func sequence(_ content: [UInt8]) -> [UInt8] { value(0x30, content) }

    /// Precondition: the content is shorter than 64 KiB.
    private static func value(_ tag: UInt8, _ content: [UInt8]) -> [UInt8] {
        let (high, low) = (UInt8(content.count >> 8), UInt8(content.count & 0xFF))
        if high > 0 { return [tag, 0x82, high, low] + content }
        let head: [UInt8] = low < 0x80 ? [tag, low] : [tag, 0x81, low]
        return head + content
    }
}
