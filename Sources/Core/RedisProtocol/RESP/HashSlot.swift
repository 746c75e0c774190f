/// How Redis Cluster divides keys among its masters.
package enum HashSlot {
    package static let count = 16_384

    /// CRC-16/XMODEM of the key, or of the part in its first braces.
    package static func of(_ key: some Collection<UInt8>) -> Int {
        var tag = Array(key)[...]
        if let open = tag.firstIndex(of: UInt8(ascii: "{")) {
            let rest = tag[(open + 1)...]
            if let close = rest.firstIndex(of: UInt8(ascii: "}")), close > rest.startIndex { tag = rest[..<close] }
        }
        var crc: UInt16 = 0
        for byte in tag {
            crc ^= UInt16(byte) << 8
            for _ in 0..<8 { crc = crc & 0x8000 != 0 ? crc << 1 ^ 0x1021 : crc << 1 }
        }
        return Int(crc) % count
    }
}
