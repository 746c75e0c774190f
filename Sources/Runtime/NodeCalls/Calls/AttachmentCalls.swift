package import Leaderboards
package import ShardEngine
package import ShardModel

// The shard only finds an attachment. Its node then reads the bytes from disk, on another thread.

/// Asks for an entry's attachment.
package struct AttachmentQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "attachment"

    package var key: LeaderboardKey
    package var board: BoardSelector
    package var options = ReadOptions()
    package var user: [UInt8]
    /// False if the digest is enough.
    package var wantsBytes = true

    package var cost: Int { wantsBytes ? 32 : 1 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> EntryAttachment {
        var attachment = try shard.attachments.attachment(of: user, in: key, board, now: now)
        if !wantsBytes { (attachment.bytes, attachment.piece) = (nil, nil) }
        return attachment
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .value(\.board), .value(\.options), .bytes(\.user), .flag(\.wantsBytes))
}

extension AttachmentQuestion {
    package init(_ key: LeaderboardKey, _ board: BoardSelector, user: [UInt8]) {
        (self.key, self.board, self.user) = (key, board, user)
    }
}

/// Reads the attachment of a row of `PlayerData`.
///
/// It logs nothing. It is a change because a question can't load a deleted leaderboard.
package struct AttachmentExportRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "export-attachment"

    package var key: LeaderboardKey
    private var user: [UInt8]
    private var source: PlayerData.Source
    private var isDraft: Bool

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(toExport: PlayerData.Source(source.key))
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> EntryAttachment {
        shard.attachments.attachment(of: user, toExport: source, isDraft: isDraft)
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .value(\.source), .flag(\.isDraft))
}

extension AttachmentExportRequest {
    package init(_ key: LeaderboardKey, _ row: PlayerData.Row) {
        self.key = key
        user = row.entry.user
        source = PlayerData.Source(row.holder ?? key, row.board)
        isDraft = row.isDraft
    }
}

/// One step of giving the entries that a strike has rewritten the attachments of equal entries.
package struct AttachmentInheritanceRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "inherit-attachment"

    package var key: LeaderboardKey
    private var strike: StrikeResult
    /// The response to the previous step.
    private var read: EntryAttachment

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.striking.missing(toInheritAfter: strike, on: key)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> EntryAttachment {
        try shard.striking.inherit(read, after: strike, on: key, into: &record)
    }

    /// Takes all steps. It can be repeated.
    package static func run(after strike: StrikeResult, on key: LeaderboardKey, _ service: any LeaderboardService)
        async throws(ServiceError)
    {
        var request = Self(key: key, strike: strike, read: EntryAttachment())
        while case let next = try await service.apply(request).value, next.bytes != nil {
            request.read = next
        }
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.strike), .value(\.read))
}
