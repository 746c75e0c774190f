import HTTPTypes
import HummingbirdCore
import Leaderboards
import NIOCore
import PageParts
import ShardModel
import Sheets
import UseCases

/// A whole ranking as a table for spreadsheets.
enum RankingTable: Resource {
    private static let rowsAtOnce = 1000

    static func respond(_ context: RequestContext) async throws -> Response {
        let description = try await context.leaderboard()
        let definition = description.definition
        let board = context.board(of: definition)
        guard let first = try await context.page(of: description, board, .from(offset: 0, limit: rowsAtOnce)) else {
            throw AdminProblem.notFound
        }
        let header = "place,player," + first.columns.map(TableCell.text).joined(separator: ",") + ",last score\r\n"
        return Response(
            status: .ok,
            headers: [
                .contentType: "text/csv; charset=utf-8", .xContentTypeOptions: "nosniff",
                .contentDisposition: "attachment; filename=\"\(context.id.replacing(":", with: "_")).csv\"",
            ],
            body: ResponseBody { writer in
                // Excel takes UTF-8 only with a byte order mark.
                try await writer.write(ByteBuffer(string: "\u{FEFF}" + header))
                var part = first
                while !part.entries.isEmpty {
                    try await writer.write(ByteBuffer(string: part.entries.map(row).joined()))
                    let next = part.offset + part.entries.count
                    guard next < part.total,
                        let more = try await context.page(
                            of: description, board, .from(offset: next, limit: rowsAtOnce))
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
