// Fields that older nodes don't know follow a batch's texts. No submission points there, so those nodes ignore them, in
// any region and in the promises of transactions:
//
//   u64     the sender's network and 8 bytes FF "network", if it has one
//   u32     the account's generation and 8 bytes FF "account", if it has one. Nodes that know only the rest ignore this
//
//   count   optional: the maximum offline age in seconds
//   u8      0, reserved
//   u32     length of the above
//   8 bytes FF "trailer"
extension SubmissionBatch {
    private static let trailerMark = [0xFF] + Array("trailer".utf8)
    private static let accountMark = [0xFF] + Array("account".utf8)
    private static let networkMark = [0xFF] + Array("network".utf8)
    private var endsWithMark: Bool { bytes.suffix(Self.trailerMark.count).elementsEqual(Self.trailerMark) }

    var textsWithTrailer: [UInt8] {
        // Texts that look like a trailer get an empty one, so that a client can't forge it.
        guard offlineSecondsMax != nil || endsWithMark else { return bytes }
        var writer = ByteWriter()
        if let network {
            writer.write(network)
            for byte in Self.networkMark { writer.write(byte) }
        }
        if let accountGeneration {
            writer.write(UInt32(clamping: accountGeneration))
            for byte in Self.accountMark { writer.write(byte) }
        }
        let start = writer.count
        Trailer(offlineSecondsMax: offlineSecondsMax).write(to: &writer)
        let length = UInt32(writer.count - start)
        writer.write(length)
        return bytes + writer.bytes + Self.trailerMark
    }

    /// Moves the trailer, if there is one, from the texts to the batch's fields.
    mutating func readTrailer() throws(ByteReader.Problem) {
        let end = bytes.count - Self.trailerMark.count - 4
        guard end >= 0, endsWithMark else { return }
        let start = end - Int(number(in: end..<end + 4))
        let textsEnd = submissions.reduce(0) { end, submission in
            Self.allTexts.reduce(end) { max($0, text(submission[keyPath: $1]).endIndex) }
        }
        guard start >= textsEnd else { return }
        let trailer = try Trailer.decode(Array(bytes[start..<end]))
        bytes.removeSubrange(start...)
        offlineSecondsMax = trailer.offlineSecondsMax
        accountGeneration = removeField(Self.accountMark, byteCount: 4, after: textsEnd).map { Int($0) }
        network = removeField(Self.networkMark, byteCount: 8, after: textsEnd)
    }

    private mutating func removeField(_ mark: [UInt8], byteCount: Int, after textsEnd: Int) -> UInt64? {
        let start = bytes.count - mark.count - byteCount
        guard start >= textsEnd, bytes.suffix(mark.count).elementsEqual(mark) else { return nil }
        defer { bytes.removeSubrange(start...) }
        return number(in: start..<start + byteCount)
    }

    private func number(in range: Range<Int>) -> UInt64 { bytes[range].reversed().reduce(0) { $0 << 8 | UInt64($1) } }
}

private struct Trailer {
    var offlineSecondsMax: Int?
}

extension Trailer: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeOptional(count: offlineSecondsMax)
        writer.write(UInt8(0))
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        offlineSecondsMax = try reader.readOptionalCount()
        guard offlineSecondsMax ?? 0 <= UInt32.max else { throw .invalid("offline age") }
        guard try reader.read(UInt8.self) == 0 else { throw .invalid("trailer") }
    }
}
