/// Opaque bytes that came with the score that set an entry, such as a ghost or a proof.
package struct EntryAttachment: Hashable, Sendable {
    package static let byteCountMax = 1 << 20

    /// The first 16 bytes of its SHA-256. Empty if the entry has no attachment.
    package var digest: [UInt8] = []
    /// Nil if there is no attachment, if the reader already has it, or until `piece` has been read.
    package var bytes: [UInt8]?
    /// Where the shard's own node finds the bytes. Never sent to another node.
    package var piece: StoredPiece?

    package init() {}
}

// Between nodes: run digest, then u8 1 and the bytes as a run, or 0.
extension EntryAttachment: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(digest)
        writer.writeOptional(bytes)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        digest = try reader.readArray()
        bytes = try reader.readOptionalArray()
    }
}

extension SubmissionBatch {
    /// A score with an attachment is always the only one in its batch.
    package var hasAttachment: Bool { count == 1 && !submissions[0].attachment.isEmpty }
}
