package import Leaderboards
package import ShardEngine
package import ShardModel

// The shard only finds an attachment. Its node then reads the bytes from disk, on another thread.

/// Asks for an entry's attachment: the leaderboard's name, the ranking and the options as for a page, run user, u8 1 if
/// the bytes are wanted.
package struct AttachmentQuestion: LeaderboardQuestion, Hashable {
    package typealias Answer = EntryAttachment
    package static let operation: PeerOperation = "attachment"

    package var key: LeaderboardKey
    package var board: BoardSelector
    package var options = ReadOptions()
    package var user: [UInt8]
    /// False if the digest is enough.
    package var wantsBytes = true

    package init(_ key: LeaderboardKey, _ board: BoardSelector, user: [UInt8]) {
        (self.key, self.board, self.user) = (key, board, user)
    }

    package var cost: Int { wantsBytes ? 32 : 1 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> EntryAttachment {
        var attachment = try shard.attachment(of: user, in: key, board, now: now)
        if !wantsBytes { (attachment.bytes, attachment.piece) = (nil, nil) }
        return attachment
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        board.write(to: &writer)
        options.write(to: &writer)
        writer.writeRun(user)
        writer.write(flag: wantsBytes)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        board = try BoardSelector(from: &reader)
        options = try ReadOptions(from: &reader)
        user = try reader.readArray()
        wantsBytes = try reader.readFlag()
    }
}

/// Reads the attachment of a row of `PlayerData`: the leaderboard's name, run user, the source, u8 1 for the draft.
///
/// It logs nothing. It is a change because a question can't load a deleted leaderboard.
package struct AttachmentExportRequest: LeaderboardChange, Hashable {
    package typealias Answer = EntryAttachment
    package static let operation: PeerOperation = "export-attachment"

    package var key: LeaderboardKey
    private var user: [UInt8]
    private var source: PlayerData.Source
    private var isDraft: Bool

    package init(_ key: LeaderboardKey, _ row: PlayerData.Row) {
        self.key = key
        user = row.entry.user
        source = PlayerData.Source(row.holder ?? key, row.board)
        isDraft = row.isDraft
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(toExport: PlayerData.Source(source.key))
    }

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> EntryAttachment {
        shard.attachment(of: user, toExport: source, isDraft: isDraft)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(user)
        source.write(to: &writer)
        writer.write(flag: isDraft)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try reader.readValue()
        user = try reader.readArray()
        source = try reader.readValue()
        isDraft = try reader.readFlag()
    }
}

extension LeaderboardService {
    /// Nil if the entry has none. Throws `.refused(.unknownUser)` if there is no entry.
    package func attachment(of user: [UInt8], in key: LeaderboardKey, _ board: BoardSelector)
        async throws(ServiceError) -> [UInt8]?
    {
        try await answer(AttachmentQuestion(key, board, user: user)).value.bytes
    }
}
