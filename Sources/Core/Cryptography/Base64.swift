/// Base64 with the URL alphabet and without padding (RFC 4648, section 5).
package func base64URL(_ bytes: [UInt8]) -> String {
    var text: [UInt8] = []
    text.reserveCapacity((bytes.count * 4 + 2) / 3)
    for start in stride(from: 0, to: bytes.count, by: 3) {
        let group = bytes[start..<min(start + 3, bytes.count)]
        var bits: UInt32 = 0
        for (index, byte) in group.enumerated() { bits |= UInt32(byte) << UInt32(16 - 8 * index) }
        for index in 0...group.count { text.append(alphabet[Int(bits >> UInt32(18 - 6 * index) & 63)]) }
    }
    return String(decoding: text, as: UTF8.self)
}

/// The reverse; nil if `base64URL` would never write `text`.
package func bytes(ofBase64URL text: String) -> [UInt8]? {
    var bytes: [UInt8] = []
    var bits: UInt32 = 0
    var bitCount: UInt32 = 0
    for letter in text.utf8 {
        guard let value = values[Int(letter)] else { return nil }
        bits = bits << 6 | UInt32(value)
        bitCount += 6
        if bitCount >= 8 {
            bitCount -= 8
            bytes.append(UInt8(truncatingIfNeeded: bits >> bitCount))
            bits &= (1 << bitCount) - 1
        }
    }
    return bits == 0 && bitCount < 6 ? bytes : nil
}

/// Base64 with the usual alphabet and with padding (RFC 4648, section 4).
package func base64(_ bytes: [UInt8]) -> String {
    let letters = base64URL(bytes).utf8.map { letter -> UInt8 in
        switch letter {
        case UInt8(ascii: "-"): UInt8(ascii: "+")
        case UInt8(ascii: "_"): UInt8(ascii: "/")
        default: letter
        }
    }
    return String(decoding: letters, as: UTF8.self) + String(repeating: "=", count: (3 - bytes.count % 3) % 3)
}

/// The reverse; nil if `base64` would never write `text`.
package func bytes(ofBase64 text: some StringProtocol) -> [UInt8]? {
    let letters = text.prefix { $0 != "=" }.map { $0 == "+" ? "-" : $0 == "/" ? "_" : $0 }
    guard !text.contains("-"), !text.contains("_"), let bytes = bytes(ofBase64URL: String(letters)) else { return nil }
    return base64(bytes) == text ? bytes : nil
}

private let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)
private let values = (0...UInt8.max).map { alphabet.firstIndex(of: $0) }
