import ControlPlane
import Leaderboards
import NodeCalls
import PageParts
import Sharding
import TaskGroups

/// Who is hidden, and where?
extension Visit {
    private static let hiddenCountMax = 100
    private static let hidingBoardCountMax = 200

    /// The start of each list. With `after`, the rest of one: that of the leaderboard `on`, or else the project's.
    /// With `behind`, the lists of the leaderboards after that one.
    func hiddenPage() async throws -> HTML {
        let id = project?.id.text ?? ""
        let after: [UInt8]? = query["after"].flatMap { playerName($0) }
        var sections: [HTML] = []
        var listing = Listing<LeaderboardDescription>()
        if let board = query["on"] {
            listing.items = [try await service.describe(key(board)).value]
        } else if let board = query["behind"] {
            listing = try await leaderboards(after: board, limit: Self.hidingBoardCountMax)
        } else {
            let banned = try await service.banned(project: id, after: after, limit: Self.hiddenCountMax + 1)
            if !banned.isEmpty { sections.append(hiddenSection(banned, on: nil)) }
            if after == nil {
                listing = try await leaderboards(after: nil, limit: Self.hidingBoardCountMax)
            }
        }
        let boards = listing.items
        let lists: [[[UInt8]]] = try await boards.concurrentMap { board in
            let question = HiddenQuestion(board.key, after: after, limit: Self.hiddenCountMax + 1)
            return try await service.answer(question).value.names
        }
        for (board, names) in zip(boards, lists) where !names.isEmpty {
            sections.append(hiddenSection(names, on: board))
        }
        let scope = listing.next == nil && query["behind"] == nil ? "" : " on these \(boards.count) leaderboards"
        let title: HTML =
            sections.isEmpty
            ? "<strong>Nobody</strong> is hidden\(scope)." : "These players are <strong>hidden</strong>."
        let more = listing.link("Look at further leaderboards", to: "\(home)/hidden?behind=")
        return frame(
            "Hidden players", in: "Players",
            """
            <header class="field"><div class="wide"><h1 class="say">\(title)</h1>
            <p class="also">A hidden player is banned from the rankings: only they can still see themselves.</p></div></header>
            <div class="wide page">\(sections)\(more)</div>
            """)
    }

    var hiddenLink: HTML { "<a href=\"\(home)/hidden\">Hidden and banned players</a>" }

    /// - Parameters:
    ///   - names: one more than is shown, if there are more
    ///   - board: nil for those who are hidden on all leaderboards
    private func hiddenSection(_ names: [[UInt8]], on board: LeaderboardDescription?) -> HTML {
        let shown: [String] = names.prefix(Self.hiddenCountMax).map { text(of: $0) }
        var (heading, address, list): (HTML, String, String) = ("On all boards", "\(home)/player", "\(home)/hidden?")
        var fields: [(String, String)] = [("do", "show")]
        if let board {
            heading = "On \(link(toBoard: board.key.id))"
            address = "\(home)/leaderboards/\(Form.encoded(board.key.id))"
            list += "on=\(Form.encoded(board.key.id))&"
            fields.append(("place", "window=\(Form.encoded(board.definition.usualBoard.window ?? "all"))"))
        }
        var rows: [HTML] = []
        for name in shown {
            let label: HTML = "Show<span class=\"unseen\"> <bdi>\(name)</bdi></span>"
            let action: HTML? = mayChange ? button(label, to: address, fields + [("user", name)], kind: "quiet") : nil
            rows.append("<tr><th scope=\"row\">\(link(to: name))</th><td class=\"act\">\(action)</td></tr>")
        }
        let next: String = list + "after=" + Form.encoded(shown.last ?? "")
        let more: HTML? = names.count > shown.count ? "<p><a href=\"\(next)\">More</a></p>" : nil
        return """
            <section><h2>\(heading)</h2><table class="list">
            <thead><tr><th scope="col">Player</th><th scope="col" class="act"><span class="unseen">Action</span></th></tr></thead>
            <tbody>\(rows)</tbody></table>\(more)</section>
            """
    }
}
