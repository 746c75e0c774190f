import Cryptography
import Formats
import Leaderboards
import NodeCalls
import ShardModel

/// The member `attachments` of a player's export. They are read one at a time while the document is sent.
struct AttachmentExport: Sendable {
    private let service: any LeaderboardService
    private var rows: ArraySlice<(key: LeaderboardKey, row: PlayerData.Row)> = []
    private var runs: ArraySlice<(key: LeaderboardKey, id: RunID, holder: LeaderboardKey)> = []
    private var separator = ",\"attachments\":["

    init(of leaderboards: [(id: String, data: PlayerData)], in project: String, from service: any LeaderboardService) {
        self.service = service
        for (id, data) in leaderboards {
            for row in data.rows where row.entry.attachmentByteCount != nil {
                rows.append((LeaderboardKey(project: project, id: id), row))
            }
            guard let holder = data.runHolder else { continue }
            for run in data.runs where run.attachmentByteCount > 0 {
                runs.append((LeaderboardKey(project: project, id: id), run.id, holder))
            }
        }
    }

    /// Nil after the last part, and if the player has no attachment.
    mutating func nextPart() async throws -> String? {
        if let (key, row) = rows.popFirst() {
            let found = try await service.apply(AttachmentExportRequest(key, row)).value
            return part(found, key, row.board, holder: row.holder) { if row.isDraft { $0.member("replay", true) } }
        }
        guard let (key, id, holder) = runs.popFirst() else { return nil }
        let found = try await service.apply(RunExportRequest(key, id, holder: holder)).value
        return part(found, key, BoardSelector(), holder: holder) { $0.member("run", id.description) }
    }

    private mutating func part(
        _ attachment: EntryAttachment, _ key: LeaderboardKey, _ board: BoardSelector, holder: LeaderboardKey?,
        origin: (inout JSONWriter) -> Void
    ) -> String {
        // Nil if it was removed in the meantime.
        let data: String? = attachment.bytes.map { base64($0) }
        var writer = JSONWriter()
        writer.object {
            $0.member("leaderboard", key.id)
            $0.member("window", board.window)
            $0.member("season", board.season)
            if let dimension = board.dimension {
                $0.member("dimension", dimension)
                $0.member("value", board.value)
            }
            origin(&$0)
            if holder?.kind.isInTrash == true { $0.member("deleted", true) }
            $0.member("data", data)
        }
        defer { separator = "," }
        return separator + writer.text + (rows.isEmpty && runs.isEmpty ? "]" : "")
    }
}
