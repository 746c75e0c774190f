/// Writes numbers (little-endian) and short texts.
struct ByteWriter {
    private(set) var bytes: [UInt8] = []

    var count: Int { bytes.count }

    mutating func write<Number: FixedWidthInteger>(_ number: Number) {
        withUnsafeBytes(of: number.littleEndian) { bytes.append(contentsOf: $0) }
    }

    /// Writes one byte of length, then UTF-8. Precondition: at most 255 bytes.
    mutating func write(_ text: String) {
        write(UInt8(text.utf8.count))
        bytes.append(contentsOf: text.utf8)
    }

    mutating func append(_ more: [UInt8]) { bytes.append(contentsOf: more) }
}

/// Why a packet can't be decoded.
package enum PacketProblem: Error, Hashable, Sendable {
    case truncated
    case unknownVersion(UInt8)
    case unknownKind(UInt8)
    case badText
    case tooLong
    case badNumber
}

/// Reads what `ByteWriter` wrote. Never reads beyond the end, whatever the bytes are.
struct ByteReader {
    var rest: ArraySlice<UInt8>

    mutating func read<Number: FixedWidthInteger>(_ type: Number.Type) throws(PacketProblem) -> Number {
        let bytes = try take(MemoryLayout<Number>.size)
        return Number(littleEndian: bytes.withUnsafeBytes { $0.loadUnaligned(as: Number.self) })
    }

    mutating func take(_ count: Int) throws(PacketProblem) -> ArraySlice<UInt8> {
        guard rest.count >= count else { throw .truncated }
        defer { rest = rest.dropFirst(count) }
        return rest.prefix(count)
    }

    mutating func readText(bytesMax: Int) throws(PacketProblem) -> String {
        let count = Int(try read(UInt8.self))
        guard count <= bytesMax else { throw .tooLong }
        guard let text = String(validating: try take(count), as: UTF8.self) else { throw .badText }
        return text
    }
}
