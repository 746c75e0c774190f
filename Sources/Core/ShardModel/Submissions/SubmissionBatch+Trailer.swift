// Fields that older nodes don't know follow a batch's texts. No submission points there, so those nodes ignore them, in
// any region and in the promises of transactions:
//
//   u32     the account's generation and 8 bytes FF "account", if it has one. Nodes that know only the rest ignore this
//
//   count   optional: the maximum offline age in seconds
//   u8      0, reserved
//   u32     length of the above
//   8 bytes FF "trailer"
extension SubmissionBatch {
    private static let trailerMark = [0xFF] + Array("trailer".utf8)
    private static let accountMark = [0xFF] + Array("account".utf8)
    private var endsWithMark: Bool { bytes.suffix(Self.trailerMark.count).elementsEqual(Self.trailerMark) }

    var textsWithTrailer: [UInt8] {
        // Texts that look like a trailer get an empty one, so that a client can't forge it.
        guard offlineSecondsMax != nil || endsWithMark else { return bytes }
        var writer = ByteWriter()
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
        let start = end - number(at: end)
        let textsEnd = submissions.reduce(0) { end, submission in
            Self.allTexts.reduce(end) { max($0, text(submission[keyPath: $1]).endIndex) }
        }
        guard start >= textsEnd else { return }
        let trailer = try Trailer.decode(Array(bytes[start..<end]))
        bytes.removeSubrange(start...)
        offlineSecondsMax = trailer.offlineSecondsMax
        let account = start - Self.accountMark.count - 4
        guard account >= textsEnd, bytes[(account + 4)...].elementsEqual(Self.accountMark) else { return }
        accountGeneration = number(at: account)
        bytes.removeSubrange(account...)
    }

    private func number(at offset: Int) -> Int { bytes[offset..<offset + 4].reversed().reduce(0) { $0 << 8 | Int($1) } }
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
