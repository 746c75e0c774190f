import Leaderboards

/// Opaque bytes that came with the score that set an entry, such as a ghost or a proof.
package struct EntryAttachment: Hashable, FieldCoded {
    package static let byteCountMax = LeaderboardDefinition.attachmentByteCountLimit

    /// The first 16 bytes of its SHA-256. Empty if the entry has no attachment.
    package var digest: [UInt8] = []
    /// Nil if there is no attachment, if the reader already has it, or until `piece` has been read.
    package var bytes: [UInt8]?
    /// Where the shard's own node finds the bytes. Never sent to another node.
    package var piece: StoredPiece?

    package init() {}

    package static let layout = Layout(Self.init).then(.bytes(\.digest), .optionalBytes(\.bytes))
}

extension SubmissionBatch {
    /// A score with an attachment is always the only one in its batch.
    package var hasAttachment: Bool { count == 1 && !submissions[0].attachment.isEmpty }
}
