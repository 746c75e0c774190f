import EventDocuments
import HTTPTypes
import HummingbirdCore
import Leaderboards
import NIOCore
import NodeCalls
import PageParts
import Sharding
import Sheets

/// A whole ranking as a table for spreadsheets.
extension Visit {
    private static let rowsAtOnce = 1000

    /// `GET /p/{project}/leaderboards/{id}/table.csv`
    func rankingTable(_ id: String) async throws -> Response {
        let description = try await service.describe(key(id)).value
        let definition = description.definition
        let board = board(of: definition)
        guard let first = try await page(of: description, board, .from(offset: 0, limit: Self.rowsAtOnce)) else {
            throw DashboardProblem.notFound
        }
        let header = "place,player," + first.columns.map(TableCell.text).joined(separator: ",") + ",last score\r\n"
        return Response(
            status: .ok,
            headers: [
                .contentType: "text/csv; charset=utf-8", .xContentTypeOptions: "nosniff",
                .contentDisposition: "attachment; filename=\"\(id.replacing(":", with: "_")).csv\"",
            ],
            body: ResponseBody { writer in
                // Excel takes UTF-8 only with a byte order mark.
                try await writer.write(ByteBuffer(string: "\u{FEFF}" + header))
                var part = first
                while !part.entries.isEmpty {
                    try await writer.write(ByteBuffer(string: part.entries.map(Self.row).joined()))
                    let next = part.offset + part.entries.count
                    guard next < part.total,
                        let more = try await page(of: description, board, .from(offset: next, limit: Self.rowsAtOnce))
                    else { break }
                    part = more
                }
                try await writer.finish(nil)
            })
    }

    private static func row(_ entry: Entry) -> String {
        let values = (0..<entry.score.count).map { Words.plain(entry.score.value($0)) }
        let cells = [String(entry.rank.number), TableCell.text(text(of: entry.user))] + values
        return (cells + [entry.updatedAt?.description ?? ""]).joined(separator: ",") + "\r\n"
    }
}
