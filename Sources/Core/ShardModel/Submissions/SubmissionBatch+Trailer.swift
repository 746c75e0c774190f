// Fields that older nodes don't know follow a batch's texts. No submission points there, so those nodes ignore them, in
// any region and in the promises of transactions:
//
//   count   optional: the maximum offline age in seconds
//   u8      0, reserved
//   u32     length of the above
//   8 bytes FF "trailer"
extension SubmissionBatch {
    private static let trailerMark = [0xFF] + Array("trailer".utf8)
    private var endsWithMark: Bool { bytes.suffix(Self.trailerMark.count).elementsEqual(Self.trailerMark) }

    var textsWithTrailer: [UInt8] {
        // Texts that look like a trailer get an empty one, so that a client can't forge it.
        guard offlineSecondsMax != nil || endsWithMark else { return bytes }
        var writer = ByteWriter()
        Trailer(offlineSecondsMax: offlineSecondsMax).write(to: &writer)
        let length = UInt32(writer.count)
        writer.write(length)
        return bytes + writer.bytes + Self.trailerMark
    }

    /// Moves the trailer, if there is one, from the texts to the batch's fields.
    mutating func readTrailer() throws(ByteReader.Problem) {
        let end = bytes.count - Self.trailerMark.count - 4
        guard end >= 0, endsWithMark else { return }
        let start = end - bytes[end..<end + 4].reversed().reduce(0) { $0 << 8 | Int($1) }
        let isBehindTexts = submissions.allSatisfy { submission in
            Self.allTexts.allSatisfy { text(submission[keyPath: $0]).endIndex <= start }
        }
        guard start >= 0, isBehindTexts else { return }
        let trailer = try Trailer.decode(Array(bytes[start..<end]))
        bytes.removeSubrange(start...)
        offlineSecondsMax = trailer.offlineSecondsMax
    }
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
