import HummingbirdCore
import JSON
import Leaderboards
import NodeCalls
import PageParts
import Sharding

/// What would everybody hear if the season ended now?
extension Visit {
    private static let winnerCount = 10

    func seasonEndPage(_ id: String) async throws -> HTML {
        let description = try await service.describe(key(id)).value
        let definition = description.definition
        let board = definition.usualBoard
        guard let page = try await page(of: description, board, .from(offset: 0, limit: Self.winnerCount)) else {
            throw DashboardProblem.notFound
        }
        let address = "\(home)/leaderboards/\(Form.encoded(id))"
        let title: HTML =
            page.entries.first.map { "<strong>\(link(to: text(of: $0.user)))</strong> would win \(id)." }
            ?? "Nobody would win <strong>\(id)</strong> yet."
        let isOver = page.nextReset.map { definition.realTime(of: $0) <= now } ?? false
        let mayEnd = mayChange && page.nextReset != nil && !isOver && page.total > 0
        let lead = isOver ? "It ended" : "Nothing ends by looking at this. It really ends"
        let end: HTML =
            page.nextReset.map {
                "\(lead) on <strong>\(Words.date($0)) at \(Words.clock($0))</strong> UTC."
            } ?? "It has no seasons, so it never ends."
        let format = ScoreFormat(page.entries.map(\.score))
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
            : "<section><h2>What your programs hear</h2><div class=\"code\"><pre class=\"shown\" tabindex=\"0\"><code>\(event)</code></pre></div><p class=\"small\">It comes as an <a href=\"/docs/events\">event</a>, with the first 100. There, <code>entries</code> also counts hidden players.</p></section>"
        return frame(
            "The end of \(id)", in: "Leaderboards",
            """
            <header class="field"><div class="wide">
              <p class="when"><a href="\(home)/leaderboards">Leaderboards</a> / <a href="\(address)">\(id)</a></p>
              <h1 class="say">\(title)</h1><p class="also">\(end)</p></div></header>
            <div class="wide page"><section aria-labelledby="winners"><h2 id="winners">If it ended now</h2>
              <table class="ranking"><thead><tr><th scope="col" class="place">Place</th><th scope="col">Player</th><th scope="col" class="num">Score</th></tr></thead><tbody>\(rows)</tbody></table></section>
              \(told)\(mayEnd ? "<section><h2>Or end it now</h2><p><a class=\"button danger\" href=\"#now\">End the season…</a></p></section>" : nil)</div>
            \(mayEnd ? ending(id, board.window ?? "", page.season ?? "", address) : nil)
            """)
    }

    private func ending(_ id: String, _ window: String, _ season: String, _ address: String) -> HTML {
        """
        <dialog id="now" class="dialog" aria-labelledby="now-title">
          <form method="post" action="\(address)"><input type="hidden" name="do" value="end"><input type="hidden" name="window" value="\(window)"><input type="hidden" name="season" value="\(season)">
            <h2 id="now-title">End the season \(season) of \(id) now?</h2>
            <p>Its places are final then, and your programs hear of it. The next score begins another season. Nobody can take this back.</p>
            <p class="acts"><button class="button danger first">End it</button> <a class="button" href="#main" data-close>Let it go on</a></p></form>
        </dialog>
        """
    }

    func endSeason(of id: String) async throws -> Response {
        guard let window = form["window"], let season = form["season"] else { throw DashboardProblem.notFound }
        _ = try await service.apply(SeasonEndRequest(key(id), window: window, season: season))
        try await desk.note("season.end", "\(id)/\(window)/\(season)", in: project!)
        return dashboard.redirect(
            to: "\(home)/leaderboards/\(Form.encoded(id))?done=end&season=\(Form.encoded(season))"
                + "&window=\(Form.encoded(window))")
    }

    /// Says so.
    func endDone() -> HTML? {
        guard query["done"] == "end", let season = query["season"] else { return nil }
        return toast("The season \(season) is over. The next score begins another one.")
    }
}
