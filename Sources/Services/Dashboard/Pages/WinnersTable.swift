import Formats
import HummingbirdCore
import Leaderboards
import NIOCore
import NodeCalls
import PageParts
import ShardModel

/// All winners of a season as a table for spreadsheets.
enum WinnersTable: Resource {
    private static let rowsAtOnce = 500

    static func respond(_ context: RequestContext) async throws -> Response {
        let board = context.board(of: try await context.leaderboard().definition)
        let first = try await context.service.winners(of: context.key, board, limit: rowsAtOnce).value
        let season = board.inSeason(first.season)
        let headings = "league,cohort,place,player,name,reward,prize,claimed,season,ranking,clan"
        return .table(named: "\(context.id)-winners", headings) { writer in
            var part = first
            while true {
                let names = try await context.service.currentNames(
                    of: part.winners.map(\.user), in: context.key.project)
                let rows = part.winners.map { row($0, names[$0.user], season: first.season) }
                try await writer.write(ByteBuffer(string: rows.joined()))
                guard let next = part.next else { return }
                part = try await context.service.winners(of: context.key, season, from: next, limit: rowsAtOnce).value
            }
        }
    }

    private static func row(_ winner: WinnerPage.Winner, _ name: String?, season: String?) -> String {
        let claim = winner.claim
        let cells: [String?] = [
            winner.league, winner.cohort.map { String($0) }, String(claim.rank), text(of: winner.user), name,
            claim.reward.name, claim.reward.prize.map { String(decoding: $0, as: UTF8.self) },
            claim.claimedAt?.description, season, winner.ranking.text, winner.clan.map(text(of:)),
        ]
        return cells.map { TableCell.text($0 ?? "") }.joined(separator: ",") + "\r\n"
    }
}
