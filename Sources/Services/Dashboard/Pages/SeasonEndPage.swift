import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import ShardModel
import UseCases

/// Previews the result of the current season, and ends it early.
struct SeasonEndPage: DashboardPage {
    let state: PageState
    let definition: LeaderboardDefinition
    let board: BoardSelector
    let page: Page

    private static let winnerCount = 10

    static func load(_ context: RequestContext) async throws -> any View {
        let description = try await context.leaderboard()
        let definition = description.definition
        let board = definition.usualBoard
        guard let page = try await context.page(of: description, board, .from(offset: 0, limit: winnerCount)) else {
            throw AdminProblem.notFound
        }
        return Self(state: context.state, definition: definition, board: board, page: page)
    }

    func render() -> HTML {
        let title: HTML =
            page.entries.first.map { "<strong>\(link(to: text(of: $0.user)))</strong> would win \(thisBoard)." }
            ?? "Nobody would win <strong>\(thisBoard)</strong> yet."
        let isOver = page.nextReset.map { definition.realTime(of: $0) <= now } ?? false
        let mayEnd = mayChange && page.nextReset != nil && !isOver && page.total > 0
        let lead = isOver ? "It ended" : "This is a preview. The season ends"
        let end: HTML =
            page.nextReset.map {
                "\(lead) on <strong>\(Words.date($0)) at \(Words.clock($0))</strong> UTC."
            } ?? "It has no seasons, so it never ends."
        let format = ScoreFormat(page.entries.map(\.score), of: definition)
        let rows: [HTML] = page.entries.map { entry in
            let rank = entry.rank.number
            let place: HTML = rank <= 3 ? "<span class=\"medal m\(rank)\">\(rank)</span>" : "\(Words.number(rank))"
            return
                "<tr><td class=\"place\">\(place)</td><th scope=\"row\">\(link(to: text(of: entry.user)))</th><td class=\"num score\">\(format.text(entry.score))</td></tr>"
        }
        let first = page.entries.prefix(3).map { entry in
            let user = JSONValue.string(text(of: entry.user)).description
            return "{\"rank\":\(entry.rank.number),\"user\":\(user),\"score\":\(Words.plain(entry.score.value(0)))}"
        }
        let event = """
            {"type":"season.closed",
             "data":{"leaderboard":"\(id)","window":"\(board.window ?? "")",
              "season":"\(page.season ?? "")","entries":\(page.total),
              "first":[\(first.joined(separator: ",\n               "))\(page.total > 3 ? ", …" : "")]}}
            """
        let told: HTML? =
            page.nextReset == nil
            ? nil
            : "<section><h2>Webhook payload</h2><div class=\"code\"><pre class=\"shown\" tabindex=\"0\"><code>\(event)</code></pre></div><p class=\"small\">Sent as an <a href=\"/docs/build/events\">event</a> with the top 100. In the event, <code>entries</code> also counts hidden players.</p></section>"
        let levels: HTML? =
            definition.runDimensions.isEmpty || board.window == nil
            ? nil
            : "<p class=\"small\">This ranking mixes all levels. <a href=\"\(boardPath)/result?\(board.query)\">See the winners of each</a>.</p>"
        return frame(
            "Projected winners of \(thisBoardText)", in: "Leaderboards", trail: boardTrail, heading: title, remark: end,
            """
            <section aria-labelledby="winners"><h2 id="winners">If it ended now</h2>\(levels)
              \(dataTable(rows, .place, "Player", .number("Score"), kind: "ranking"))</section>
              \(told)\(mayEnd ? "<section><h2>Or end it now</h2><p><a class=\"button danger\" href=\"#now\">End the season…</a></p></section>" : nil)
            """, overlays: "\(mayEnd ? ending(board.window ?? "", page.season ?? "") : nil)")
    }

    private func ending(_ window: String, _ season: String) -> HTML {
        dialog(
            id: "now", [("do", "end"), ("window", window), ("season", season)], to: boardPath,
            "End season \(season) of \(thisBoard) now?",
            "<p>This makes its ranking final and notifies your webhooks. The next score starts a new season. This can’t be undone.</p>",
            "End season", cancel: "Cancel")
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        guard let window = context.form["window"], let season = context.form["season"] else {
            throw AdminProblem.notFound
        }
        try await context.actions.endSeason(season, window: window, of: context.id, by: context.principal)
        return .redirect(
            to: "\(context.boardPath)?done=end&season=\(Form.encoded(season))"
                + "&window=\(Form.encoded(window))")
    }
}
