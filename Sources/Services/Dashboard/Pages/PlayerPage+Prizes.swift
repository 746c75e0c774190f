import AsyncIO
import Leaderboards
import NodeCalls
import PageParts
import ShardModel

/// Shows what a player has won.
extension PlayerPage {
    struct Prize: Sendable {
        let board: LeaderboardDescription
        let season: String
        let isSettled: Bool
        let won: WinnerPage.Winner
        let levelTitles: [RewardScope: String]
    }

    /// Each season may have to be read from disk.
    private static let prizeBoardCountMax = 10
    private static let prizeSeasonCountMax = 4

    /// Those of the latest closed seasons, on the first leaderboards with rewards.
    static func prizes(
        _ context: RequestContext, of user: [UInt8], among standings: [Standing], on listed: [LeaderboardDescription]
    ) async throws -> [Prize] {
        guard context.service.clusterSupports(revision: 4), !context.service.hasOlderRegions else { return [] }
        var seen: Set<LeaderboardKey> = []
        // Without all-time, last season's winner may have no rank now.
        let unranked = listed.filter { $0.definition.contest.rankingsOff.contains(.allTime) }
        let boards = (standings.map(\.board) + unranked).filter {
            !$0.definition.contest.rewards.isEmpty && seen.insert($0.key).inserted
        }
        let found: [[Prize]] = try await Array(boards.prefix(prizeBoardCountMax)).concurrentMap { board in
            // A refusal means that it was deleted or changed just now.
            do { return try await prizes(of: user, on: board, context) } catch ServiceError.refused { return [] }
        }
        return Array(found.joined())
    }

    private static func prizes(of user: [UInt8], on board: LeaderboardDescription, _ context: RequestContext)
        async throws
        -> [Prize]
    {
        var prizes: [Prize] = []
        // Not only the windows that have rewards now: a season keeps those that it ended with.
        for window in board.definition.windows.filter({ $0.snapshotsKept == nil }).map(\.name).sorted() {
            let seasons = try await context.service.seasons(board.key, window: window).value.filter(\.isClosed)
            for id in seasons.prefix(prizeSeasonCountMax).map(\.season.id) {
                let season = BoardSelector(window: window, season: id)
                let page = try await context.service.winners(of: board.key, season, user: user, limit: 50).value
                let titles = try await context.levelTitles(of: page.winners, on: board.key)
                prizes += page.winners.map {
                    Prize(board: board, season: id, isSettled: page.state == .settled, won: $0, levelTitles: titles)
                }
            }
        }
        return prizes
    }

    var prizeSection: HTML? {
        if prizes.isEmpty { return nil }
        let rows: [HTML] = prizes.map { prize in
            let (id, claim) = (prize.board.key.id, prize.won.claim)
            let path = "\(home)/leaderboards/\(Form.encoded(id))"
            let address = SeasonResultPage.address(path, window: claim.reward.window, season: prize.season)
            let words: HTML? = claim.reward.prizeInWords.map { "<small><bdi>\($0)</bdi></small>" }
            return """
                <tr><th scope="row"><a href="\(address)">\(boardLabel(id)), \(prize.season)</a> \
                <small><bdi>\(prize.won.rankingInWords(prize.board.definition, titles: prize.levelTitles))</bdi></small></th>\
                <td class="num">\(claim.rank)</td><td class="reward">\(claim.reward.name)\(words)</td>\
                <td class="num extra soft">\(claim.claimedAt.map(Words.shortDay) ?? (prize.isSettled ? "not yet" : "on hold"))</td></tr>
                """
        }
        let table = dataTable(rows, "Season", .number("Rank"), "Reward", .extraNumber("Claimed"))
        return "<section aria-labelledby=\"prizes\"><h2 id=\"prizes\">Recent prizes</h2>\(table)</section>"
    }
}
