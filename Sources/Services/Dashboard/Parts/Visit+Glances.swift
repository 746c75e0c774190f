import ControlPlane
import Leaderboards
import NodeCalls
import PageParts
import Sharding
import TaskGroups

extension Visit {
    private func glance(_ description: LeaderboardDescription) async throws -> BoardGlance? {
        try await glance(description, at: description.definition.usualBoard)
    }

    func glance(_ description: LeaderboardDescription, at board: BoardSelector) async throws -> BoardGlance? {
        let page = try await page(of: description, board, .from(offset: 0, limit: 10))
        return page.map { BoardGlance(description: description, page: $0) }
    }

    /// Leaderboards of the project, in the order of their names.
    func leaderboards(after id: String?, limit: Int) async throws -> Listing<LeaderboardDescription> {
        if let id, !LeaderboardDefinition.isID(Array(id.utf8)) { throw DashboardProblem.notFound }
        let found = try await service.list(project: project?.id.text ?? "", after: id, limit: limit + 1)
        return Listing(found, limit: limit) { $0.key.id }
    }

    func glances(after id: String? = nil, limit: Int) async throws -> Listing<BoardGlance> {
        let found = try await leaderboards(after: id, limit: limit)
        let glances = try await found.items.concurrentMap { try await glance($0) }
        return Listing(items: glances.compactMap(\.self), next: found.next)
    }

    /// Rows of a list of leaderboards.
    func rows(_ boards: [BoardGlance]) -> [HTML] {
        boards.map { board in
            let spread = board.spread.map { gap in
                let last = "The \(Words.ordinal(board.page.entries.count))"
                return gap == "0" ? "\(last) has the same score as the first." : "\(last) is \(gap) behind the first."
            }
            let strip: HTML? = spread.map { Charts.finish(board.scores, $0) }
            let leader: HTML? = board.leader.map { leader in
                let lead: HTML? = board.lead.map { $0 == "0" ? ", with the same score as the next" : " by \($0)" }
                return "<small>\(link(to: text(of: leader.user))) leads\(lead)</small>"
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
                  <th scope="row"><a href="\(home)/leaderboards/\(Form.encoded(board.id))">\(board.id)</a> <small>\(board.definition.shownInShort)</small></th>
                  <td class="extra strip">\(strip)\(leader)</td>
                  <td class="num">\(Words.number(board.page.total))</td>
                  <td class="num">\(rest)</td>
                </tr>
                """
        }
    }

    func table(_ boards: [BoardGlance]) -> HTML {
        """
        <table class="list">
          <thead><tr><th scope="col">Board</th><th scope="col" class="extra">How close it is</th><th scope="col" class="num">Players</th><th scope="col" class="num">Ends in</th></tr></thead>
          <tbody>\(rows(boards))</tbody>
        </table>
        """
    }
}

extension LeaderboardDefinition {
    /// `inShort`, or the order in which the dashboard shows a plain sorted set.
    var shownInShort: String { isPlainSet ? "sorted set, highest first" : inShort }

    /// `inSentences`, or the order in which the dashboard shows a plain sorted set.
    var shownInSentences: String {
        guard isPlainSet else { return inSentences }
        return "A sorted set doesn’t say which score is better. The dashboard shows the highest first, like ZREVRANGE."
    }
}
