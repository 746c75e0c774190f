import AsyncIO
import Leaderboards
import PageParts
import ShardModel

extension View {
    /// A list of leaderboards.
    func table(_ boards: [BoardSummary]) -> HTML {
        let rows: [HTML] = boards.map { board in
            let spread = board.spread.map { gap in
                let last = "The \(Words.ordinal(board.page.entries.count))"
                return gap == "0" ? "\(last) is tied with the leader." : "\(last) is \(gap) behind the leader."
            }
            let strip: HTML? = spread.map { Charts.finish(board.scores, $0) }
            let leader: HTML? = board.leader.map { leader in
                let lead: HTML? = board.lead.map { $0 == "0" ? ", tied with the runner-up" : " by \($0)" }
                return "<small>\(link(to: leader, in: board)) leads\(lead)</small>"
            }
            let isOver = board.isOver(at: now)
            let end: Int? = isOver ? nil : board.end.map { Words.seconds(from: now, to: $0) }
            let otherwise: HTML = isOver ? "over" : "no end"
            let rest: HTML =
                end.map {
                    "<time data-left datetime=\"\(board.end!.description)\">\(Words.shortSpan($0))</time>"
                } ?? otherwise
            return """
                <tr>
                  <th scope="row"><a href="\(home)/leaderboards/\(Form.encoded(board.id))">\(boardLabel(board.id))</a> <small>\(board.shownInShort)</small></th>
                  <td class="extra strip">\(strip)\(leader)</td>
                  <td class="num">\(Words.number(board.playerCount))</td>
                  <td class="num">\(rest)</td>
                </tr>
                """
        }
        return dataTable(rows, "Leaderboard", .extra("Score spread"), .number("Players"), .number("Ends in"))
    }

    /// The leaderboard whose season ends next.
    func nextEnd(among boards: [BoardSummary]) -> (board: HTML, countdown: HTML)? {
        guard let end = boards.compactMap(\.end).filter({ $0 > now }).min(),
            let board = boards.first(where: { $0.end == end })
        else { return nil }
        let span = Words.span(Words.seconds(from: now, to: end))
        let time: HTML = "<time datetime=\"\(end.description)\" data-left=\"long\">\(span)</time>"
        return (link(toBoard: board.id), "<strong>\(time)</strong>")
    }
}

extension BoardSummary {
    /// `inShort`, or the order in which the dashboard shows a plain sorted set.
    var shownInShort: String {
        definition.isPlainSet ? "sorted set, \(isAscending ? "lowest" : "highest") first" : definition.inShort
    }
}

extension LeaderboardDefinition {
    /// `inSentences`, or the order in which the dashboard shows a plain sorted set.
    var shownInSentences: String {
        guard isPlainSet else { return inSentences }
        return
            "Sorted sets have no ranking direction. The dashboard shows the highest first, like ZREVRANGE. To show the lowest first, change its adoption settings."
    }
}
