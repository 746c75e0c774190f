import Formats
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import UseCases

/// Previews the result of the current season, and ends it early.
struct SeasonEndPage: DashboardPage {
    let state: PageState
    let definition: LeaderboardDefinition
    let board: BoardSelector
    /// The leaderboard's own ranking, which the event reports.
    let page: Page
    /// The chosen level or the standings, if there are any.
    let winners: BoardSummary
    let picker: LevelPicker

    private static let winnerCount = 10

    static func load(_ context: RequestContext) async throws -> any View {
        let description = try await context.leaderboard()
        let definition = description.definition
        let board = definition.usualBoard
        guard let page = try await context.page(of: description, board, .from(offset: 0, limit: winnerCount)) else {
            throw AdminProblem.notFound
        }
        var winners = BoardSummary(description: description, page: page, board: board)
        if let chosen = try await choice(of: description, context), definition.isOnLevels(chosen),
            let summary = try await context.summary(description, at: chosen),
            summary.page.total > 0 || context.query["level"] != nil
        {
            winners = summary
        }
        let picker = try await context.levelPicker(of: description, showing: winners.board)
        return Self(
            state: context.state, definition: definition, board: board, page: page, winners: winners, picker: picker)
    }

    /// By default the standings, or else the first level.
    private static func choice(of description: LeaderboardDescription, _ context: RequestContext) async throws
        -> BoardSelector?
    {
        let board = description.definition.usualBoard
        if let level = context.query["level"] { return board.choosing(level) }
        if description.definition.contest.standings != nil { return board.standings }
        guard let menu = try await context.service.levelMenu(of: description, including: board, prefix: nil).first,
            let first = menu.rows.first(where: { !$0.level.isRetired })
        else { return nil }
        return board.choosing("\(menu.dimension):\(first.level.value)")
    }

    func render() -> HTML {
        let scope: String = picker.level.map { " on \($0.label)" } ?? ""
        let title: HTML =
            winners.leader.map { "<strong>\(link(to: text(of: $0.user)))</strong> would win \(thisBoard)\(scope)." }
            ?? "Nobody would win <strong>\(thisBoard)</strong>\(scope) yet."
        let isOver = page.nextReset.map { definition.realTime(of: $0) <= now } ?? false
        let mayEnd = mayChange && page.nextReset != nil && !isOver && page.total > 0
        let lead = isOver ? "It ended" : "This is a preview. The season ends"
        let end: HTML =
            page.nextReset.map {
                "\(lead) on <strong>\(Words.date($0)) at \(Words.clock($0))</strong> UTC."
            } ?? "It has no seasons, so it never ends."
        let format = ScoreFormat(winners.page.entries.map(\.score), of: winners.scoring)
        let rows: [HTML] = winners.page.entries.map { entry in
            let rank = entry.rank.number
            let place: HTML = rank <= 3 ? "<span class=\"medal m\(rank)\">\(rank)</span>" : "\(Words.number(rank))"
            return
                "<tr><td class=\"place\">\(place)</td><th scope=\"row\">\(link(to: text(of: entry.user)))</th><td class=\"num score\">\(format.cell(entry.score, isTotal: winners.board.isStandings))</td></tr>"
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
        let mixing = definition.runDimensions.isEmpty ? "" : ", mixing all levels"
        let told: HTML? =
            page.nextReset == nil
            ? nil
            : "<section><h2>Webhook payload</h2><div class=\"code\"><pre class=\"shown\" tabindex=\"0\"><code>\(event)</code></pre></div><p class=\"small\">Sent as an <a href=\"/docs/build/events\">event</a> with the top 100\(mixing). In the event, <code>entries</code> also counts hidden players.</p></section>"
        let levels = picker.form(to: "\(boardPath)/end", keeping: [], prefix: query.trimmed("levels"))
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
