import Events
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
    /// All players of the season.
    let page: Page
    /// The main ranking, or the chosen one.
    let winners: BoardSummary
    let picker: LevelPicker
    /// What `result.settled` would say. Nil without seasons.
    let event: EventDocument?

    private static let winnerCount = 10

    static func load(_ context: RequestContext) async throws -> any View {
        let description = try await context.leaderboard()
        let board = description.definition.usualBoard
        let players = description.definition.readable(board)
        guard let page = try await context.page(of: description, players, .from(offset: 0, limit: winnerCount)),
            let winners = try await context.summary(description, at: context.ranking(of: description, in: board))
        else { throw AdminProblem.notFound }
        let picker = try await context.levelPicker(of: description, showing: winners.board)
        var event: EventDocument?
        if page.nextReset != nil, context.service.clusterSupports(revision: 4) {
            event = try await context.service.seasonEnd(
                ofProject: context.key.project, context.id, at: context.now, asResult: true
            ) { _, _ in true }
        }
        return Self(
            state: context.state, definition: description.definition, board: board, page: page, winners: winners,
            picker: picker, event: event)
    }

    func render() -> HTML {
        let scope: String = picker.level.map { " on \($0.label)" } ?? ""
        let title: HTML =
            winners.leader.map { "<strong>\(link(to: $0, in: winners))</strong> would win \(thisBoard)\(scope)." }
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
                "<tr><td class=\"place\">\(place)</td><th scope=\"row\">\(link(to: entry, in: winners))</th><td class=\"num score\">\(format.cell(entry.score, isTotal: winners.board.isStandings))</td></tr>"
        }
        let told: HTML? = event.map(payload(of:))
        let levels = picker.form(to: "\(boardPath)/end", keeping: [], prefix: query.trimmed("levels"))
        return frame(
            "Projected winners of \(thisBoardText)", in: "Leaderboards", trail: boardTrail, heading: title, remark: end,
            """
            <section aria-labelledby="winners"><h2 id="winners">If it ended now</h2>\(levels)
              \(dataTable(rows, .place, winners.board.clanDimension == nil ? "Player" : "Clan", .number("Score"), kind: "ranking"))</section>
              \(told)\(mayEnd ? "<section><h2>Or end it now</h2><p><a class=\"button danger\" href=\"#now\">End the season…</a></p></section>" : nil)
            """, overlays: "\(mayEnd ? ending(board.window ?? "", page.season ?? "") : nil)")
    }

    /// With the first three rows of each list, one in a line.
    private func payload(of event: EventDocument) -> HTML {
        var lines = ["\"leaderboard\":\(JSONValue.string(event.leaderboard))"]
        if case .object(let members)? = event.parsedDetails {
            lines += members.map { member in
                guard case .array(let rows) = member.value, !rows.isEmpty else {
                    return "\"\(member.name)\":\(member.value)"
                }
                let shown = rows.prefix(3).map(\.description) + (rows.count > 3 ? ["…"] : [])
                return "\"\(member.name)\":[\n    \(shown.joined(separator: ",\n    "))]"
            }
        }
        let text = "{\"type\":\"\(event.type.name)\",\"data\":{\n  \(lines.joined(separator: ",\n  "))}}"
        return """
            <section><h2>Webhook payload</h2><div class="code"><pre class="shown" tabindex="0"><code>\(text)</code></pre></div>\
            <p class="small">Sent once when <a href="/docs/build/rewards">the result</a> has settled.</p></section>
            """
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
