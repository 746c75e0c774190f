import Cryptography
import Formats
import Leaderboards
import NodeCalls
import ShardModel

/// The member `attachments` of a player's export. They are read one at a time while the document is sent.
struct AttachmentExport: Sendable {
    private let service: any LeaderboardService
    private var rows: ArraySlice<(key: LeaderboardKey, row: PlayerData.Row)> = []
    private var separator = ",\"attachments\":["

    init(of leaderboards: [(id: String, data: PlayerData)], in project: String, from service: any LeaderboardService) {
        self.service = service
        for (id, data) in leaderboards {
            for row in data.rows where row.entry.attachmentByteCount != nil {
                rows.append((LeaderboardKey(project: project, id: id), row))
            }
        }
    }

    /// Nil after the last part, and if the player has no attachment.
    mutating func nextPart() async throws -> String? {
        guard let (key, row) = rows.popFirst() else { return nil }
        // Nil if the entry has lost it in the meantime.
        let content = try await service.apply(AttachmentExportRequest(key, row)).value.bytes
        let data: String? = content.map { base64($0) }
        var writer = JSONWriter()
        writer.object {
            $0.member("leaderboard", key.id)
            $0.member("window", row.board.window)
            $0.member("season", row.board.season)
            if let dimension = row.board.dimension {
                $0.member("dimension", dimension)
                $0.member("value", row.board.value)
            }
            if row.isDraft { $0.member("replay", true) }
            if row.holder?.kind.isInTrash == true { $0.member("deleted", true) }
            $0.member("data", data)
        }
        defer { separator = "," }
        return separator + writer.text + (rows.isEmpty ? "]" : "")
    }
}
