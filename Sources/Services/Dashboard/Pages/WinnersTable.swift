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
        let definition = try await context.leaderboard().definition
        let whole = context.board(of: definition)
        let chosen = whole.filtered(by: context.query)
        let board = definition.isOnLevels(chosen) ? chosen : whole
        let first = try await context.winners(of: board, limit: rowsAtOnce)
        let season = board.inSeason(first.season)
        return .table(named: "\(context.id)-winners", "league,cohort,place,player,name,reward,prize,claimed") {
            writer in
            var part = first
            while true {
                let names = try await context.service.currentNames(of: part.places.map(\.user), in: context.key.project)
                try await writer.write(ByteBuffer(string: part.places.map { row($0, names[$0.user]) }.joined()))
                guard let next = part.next else { return }
                part = try await context.winners(of: season, offset: next, limit: rowsAtOnce)
            }
        }
    }

    private static func row(_ place: SeasonResult.Place, _ name: String?) -> String {
        let reward = place.award?.reward
        let cells: [String?] = [
            place.league, place.cohort.map { String($0) }, String(place.rank), text(of: place.user), name, reward?.name,
            reward?.prize.map { String(decoding: $0, as: UTF8.self) }, place.claim?.claimedAt?.description,
        ]
        return cells.map { TableCell.text($0 ?? "") }.joined(separator: ",") + "\r\n"
    }
}
