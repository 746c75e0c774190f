package import NIOCore

/// A JSON text in UTF-8, even if it was saved as UTF-16. UTF-8 is the rule (RFC 8259, 8.1), but tools on Windows save
/// UTF-16, with or without a byte order mark. The first two bytes tell, since a JSON text begins with an ASCII
/// character.
package func utf8(_ body: ByteBuffer) -> ByteBuffer {
    guard body.readableBytes >= 2, var decoder = UTF16Decoder(firstBytesOf: body) else { return body }
    return decoder.utf8(body)
}

/// The same for a text that arrives in pieces.
package struct TextDecoder: Sendable {
    /// A first byte that arrived alone.
    private var first = ByteBuffer()
    private var isDecided = false
    private var utf16: UTF16Decoder?

    package init() {}

    package mutating func utf8(_ piece: ByteBuffer) -> ByteBuffer {
        if isDecided { return utf16?.utf8(piece) ?? piece }
        var piece = piece
        if first.readableBytes > 0 {
            first.writeBuffer(&piece)
            swap(&first, &piece)
        }
        guard piece.readableBytes >= 2 else {
            first = piece
            return ByteBuffer()
        }
        first = ByteBuffer()
        isDecided = true
        utf16 = UTF16Decoder(firstBytesOf: piece)
        return utf16?.utf8(piece) ?? piece
    }

    /// The rest, when nothing more will arrive.
    package mutating func finish() -> ByteBuffer {
        defer { first = ByteBuffer() }
        return first
    }
}

/// Turns UTF-16 into UTF-8. Half a surrogate pair becomes three bytes that aren't valid UTF-8, so that the scanner
/// reports where.
struct UTF16Decoder {
    private let isBigEndian: Bool
    /// The first byte of a unit whose second byte has not arrived.
    private var half: UInt8?
    /// The first unit of a surrogate pair whose second unit has not arrived.
    private var high: UInt32?

    /// Nil unless the text is UTF-16. Precondition: there are two bytes.
    init?(firstBytesOf text: ByteBuffer) {
        switch text.getInteger(at: text.readerIndex, as: UInt16.self)! {
        case 0xFEFF, 0x0001...0x00FF: isBigEndian = true
        case 0xFFFE: isBigEndian = false
        case let both where both & 0xFF == 0 && both != 0: isBigEndian = false
        default: return nil
        }
    }

    mutating func utf8(_ piece: ByteBuffer) -> ByteBuffer {
        var output: [UInt8] = []
        output.reserveCapacity(piece.readableBytes)
        piece.withUnsafeReadableBytes { bytes in
            for byte in bytes {
                guard let first = half else {
                    half = byte
                    continue
                }
                half = nil
                add(isBigEndian ? UInt32(first) << 8 | UInt32(byte) : UInt32(byte) << 8 | UInt32(first), to: &output)
            }
        }
        return ByteBuffer(bytes: output)
    }

    private mutating func add(_ unit: UInt32, to output: inout [UInt8]) {
        if let first = high {
            high = nil
            if unit & 0xFC00 == 0xDC00 { return append(0x10000 + ((first & 0x3FF) << 10 | unit & 0x3FF), to: &output) }
            append(first, to: &output)
        }
        if unit & 0xFC00 == 0xD800 { high = unit } else { append(unit, to: &output) }
    }

    private func append(_ scalar: UInt32, to output: inout [UInt8]) {
        if let whole = Unicode.Scalar(scalar) { return output.append(contentsOf: UTF8.encode(whole)!) }
        output += [0xED, 0x80 | UInt8(scalar >> 6 & 0x3F), 0x80 | UInt8(scalar & 0x3F)]
    }
}
