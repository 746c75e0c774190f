import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import Sharding

/// Who leads, who is near, and what does it take?
extension Visit {
    private static let rowCount = 15

    func leaderboardPage(_ id: String) async throws -> HTML {
        let description = try await service.describe(key(id)).value
        let definition = description.definition
        let board = board(of: definition)
        guard let glance = try await glance(description, at: board) else { throw DashboardProblem.notFound }
        var wanted: String?
        var request = PageRequest.from(
            offset: (query.integer("from", in: 1...Int(UInt32.max)) ?? 1) - 1, limit: Self.rowCount)
        if let (text, name) = try? player(query) {
            (wanted, request) = (text, .around(user: name, radius: Self.rowCount / 2))
        }
        let found = try await page(of: description, board, request)
        let isMissing = found == nil
        let top = PageRequest.from(offset: 0, limit: Self.rowCount)
        guard let page = try await isMissing ? page(of: description, board, top) : found else {
            throw DashboardProblem.notFound
        }
        let address = "\(home)/leaderboards/\(Form.encoded(id))"
        let place = seasonQuery(board)
        return frame(
            id, in: "Leaderboards", scripts: ["live.js"],
            """
            <header class="field"><div class="wide">
              <p class="when" data-live><a href="\(home)/leaderboards">Leaderboards</a> / \(id)</p>
              <h1 class="say" data-fresh="lead">\(whoLeads(glance))</h1>
              <p class="also" data-fresh="count">\(howMany(glance))</p>\(figures(glance))</div>\(ground(glance))
            </header>
            <div class="wide page split">
              <section aria-labelledby="ranking"><h2 id="ranking" class="unseen">Ranking</h2>
                \(try await seasons(id, definition, board, glance.page))
                \(isMissing ? missing(wanted ?? "") : nil)
                \(ranking(page, of: wanted))
                <form id="hide" method="post" action="\(address)"><input type="hidden" name="do" value="hide"><input type="hidden" name="place" value="\(place)"></form>
                \(pager(page, address, place))
              </section>
              <div class="beside">
                <section><h2>Find a player</h2>
                  <form class="input joined" action="\(address)"><label class="unseen" for="who">Name</label>
                  <input id="who" name="user" value="\(wanted ?? "")" placeholder="Name" autocomplete="off"><button class="button">Find</button></form></section>
                \(try await marks(id, board, glance))
                <section><h2>How it counts</h2><p>\(definition.shownInSentences)</p>\(expiry(definition))\(missingSnapshots(description))\(mayChange ? "<p><a href=\"\(address)/rules\">Change the rules</a>, or see what <a href=\"\(address)/replay\">other rules</a> would have made of it</p>" : nil)</section>
                <section><h2>The end</h2><p class="links"><a href="\(address)/end">Who would win if it ended now?</a></p><p class="links"><a href="\(address)/contest">Rewards, groups and the next seasons</a></p></section>
                \(publication(id, address))
                <section><h2>Take it with you</h2><p><a href="\(address)/table.csv?\(place)">This ranking as a table</a>, for spreadsheets</p></section>
              </div>
            </div>
            \(done(on: id, address, place))\(changeDone(on: id, address))\(endDone())\(publicationDone(address))
            """)
    }

    /// The ranking that the address asks for.
    func board(of definition: LeaderboardDefinition) -> BoardSelector {
        var board = definition.usualBoard
        if let window = query["window"] { board.window = window == "all" ? nil : window }
        board.season = board.window == nil ? nil : query["season"]
        return board
    }

    private func whoLeads(_ glance: BoardGlance) -> HTML {
        let season = glance.page.season ?? ""
        guard let leader = glance.leader else {
            if isOver(glance) { return "Nobody is on <strong>\(glance.id)</strong> in \(season), which is over." }
            if season.isEmpty { return "Nobody is on <strong>\(glance.id)</strong> yet." }
            return "Nobody is on <strong>\(glance.id)</strong> in this season yet."
        }
        let name = link(to: text(of: leader.user))
        if isOver(glance) { return "<strong>\(name)</strong> is first on \(glance.id) in \(season), which is over." }
        guard let lead = glance.lead else { return "<strong>\(name)</strong> is alone on \(glance.id)." }
        if glance.page.entries[1].rank == leader.rank || lead == "0" {
            return "<strong>\(name)</strong> leads \(glance.id), with <strong>the same score</strong> as the next."
        }
        return "<strong>\(name)</strong> leads \(glance.id) by <strong>\(lead)</strong>."
    }

    private func isOver(_ glance: BoardGlance) -> Bool {
        guard let end = glance.end else { return false }
        return glance.page.isOverByTestClock ?? (end <= now)
    }

    private func howMany(_ glance: BoardGlance) -> HTML {
        let total = glance.page.total
        if total == 0 { return isOver(glance) ? "" : "The next score takes the lead." }
        let count = glance.page.entries.count
        let spread: HTML? =
            total > 2
            ? glance.spread.map { gap in
                gap == "0" ? " The first \(count) have the same score." : " The first \(count) are within \(gap)."
            } : nil
        return "<strong>\(Words.count(total, "player"))</strong> \(total == 1 ? "is" : "are") on it.\(spread)"
    }

    /// What the ground shows.
    private func figures(_ glance: BoardGlance) -> HTML? {
        guard let spread = glance.spread, spread != "0" else { return nil }
        let format = ScoreFormat(glance.page.entries.map(\.score))
        let rows = zip(glance.page.entries, Charts.places(glance.scores)).map { entry, x in
            Figures.Row(
                name: Words.ordinal(entry.rank.number),
                values: [text(of: entry.user), format.text(entry.score, column: 0)], x: x)
        }
        return Figures(
            chart: "first-ten", caption: "The first \(rows.count)", columns: ["Place", "Player", "Score"], rows: rows
        ).table
    }

    private func ground(_ glance: BoardGlance) -> HTML? {
        glance.ground.map { "<div class=\"wide ground\" data-fresh=\"ground\">\($0)</div>" }
    }

    // MARK: Seasons

    /// A ranking as part of an address.
    private func seasonQuery(_ board: BoardSelector) -> String {
        "window=\(Form.encoded(board.window ?? "all"))" + (board.season.map { "&season=\(Form.encoded($0))" } ?? "")
    }

    private func seasons(
        _ id: String, _ definition: LeaderboardDefinition, _ board: BoardSelector, _ page: Page
    ) async throws -> HTML? {
        guard let window = definition.windows.first(where: { $0.name == board.window }) ?? definition.windows.first
        else {
            return nil
        }
        let all = try await service.seasons(key(id), window: window.name).value
        // Three at a time: those among which the page's own is.
        let own = all.firstIndex { board.window == window.name && $0.season.id == page.season } ?? 0
        let start = own - own % 3
        let found = all.dropFirst(start).prefix(3)
        func tab(_ address: String, _ words: String, isCurrent: Bool, isExtra: Bool = false) -> HTML {
            let mark: HTML = isCurrent ? " aria-current=\"page\"" : ""
            return
                "<li class=\"\(isExtra ? "extra" : "")\"><a href=\"\(home)/leaderboards/\(Form.encoded(id))?\(address)\"\(mark)>\(words)</a></li>"
        }
        var tabs: [HTML] = found.enumerated().map { index, season in
            let selector = BoardSelector(window: window.name, season: season.season.id)
            let isCurrent = board.window == window.name && page.season == season.season.id
            // A season that is over stays open for late scores, or until the shard closes it.
            let isNow = start + index == 0 && !season.isClosed
            return tab(
                seasonQuery(selector), isNow ? "Now, \(season.season.id)" : season.season.id,
                isCurrent: isCurrent, isExtra: index == 2 && all.count == 3)
        }
        func step(_ words: String, to index: Int) -> HTML {
            tab(seasonQuery(BoardSelector(window: window.name, season: all[index].season.id)), words, isCurrent: false)
        }
        if start > 0 { tabs.insert(step("Later", to: start - 1), at: 0) }
        if start + 3 < all.count { tabs.append(step("Earlier", to: start + 3)) }
        for other in definition.windows where other.name != window.name {
            tabs.append(tab("window=\(Form.encoded(other.name))", other.name, isCurrent: false))
        }
        tabs.append(tab("window=all", "All time", isCurrent: board.window == nil))
        let rest: HTML? = page.nextReset.map(definition.realTime).flatMap { end in
            end <= now
                ? nil
                : "<p><time data-left datetime=\"\(end.description)\">\(Words.shortSpan(Words.seconds(from: now, to: end)))</time> left</p>"
        }
        return "<nav class=\"seasons\" aria-label=\"Seasons\"><ul>\(tabs)</ul>\(rest)</nav>"
    }

    // MARK: The ranking

    private func ranking(_ page: Page, of wanted: String?) -> HTML {
        let format = ScoreFormat(page.entries.map(\.score))
        var last: Entry?
        let rows: [HTML] = page.entries.map { entry in
            let name = text(of: entry.user)
            let gap = last.map { Words.difference($0.score.value(0), entry.score.value(0)) }
            last = entry
            let rank = entry.rank.number
            let place: HTML = rank <= 3 ? "<span class=\"medal m\(rank)\">\(rank)</span>" : "\(Words.number(rank))"
            let when = entry.updatedAt.map { Words.ago($0, now) } ?? ""
            return """
                <tr class="\(name == wanted ? "own" : "")"><td class="place">\(place)</td><th scope="row">\(link(to: name))</th>\
                <td class="num score">\(format.text(entry.score))</td><td class="num extra soft gap">\(gap ?? (rank == 1 ? "leads" : ""))</td>\
                <td class="num extra soft">\(when)</td>\
                <td class="act">\(mayChange ? hiding(name) : nil)</td></tr>
                """
        }
        let first = page.offset + 1
        return """
            <table class="ranking" data-fresh="ranking"><caption class="unseen">Places \(Words.number(first)) to \(Words.number(page.offset + page.entries.count)) of \(Words.number(page.total))</caption>
            <thead><tr><th scope="col" class="place">Place</th><th scope="col">Player</th><th scope="col" class="num">Score</th><th scope="col" class="num extra">Behind</th><th scope="col" class="num extra">Last score</th><th scope="col" class="act"><span class="unseen">Action</span></th></tr></thead>
            <tbody>\(rows)</tbody></table>
            """
    }

    private func hiding(_ name: String) -> HTML {
        "<button class=\"quiet\" form=\"hide\" name=\"user\" value=\"\(name)\">Hide<span class=\"unseen\"> <bdi>\(name)</bdi></span></button>"
    }

    private func missing(_ player: String) -> HTML {
        let hint: HTML = query.trimmed("user") == player ? "" : " This one begins or ends with a space."
        return
            "<p class=\"error\" role=\"status\"><bdi>\(player)</bdi> has no score here. Names are compared letter by letter.\(hint)</p>"
    }

    private func pager(_ page: Page, _ address: String, _ place: String) -> HTML? {
        let end = page.offset + page.entries.count
        var links: [HTML] = []
        if page.offset > 0 {
            let from = max(1, page.offset + 1 - Self.rowCount)
            links.append(
                "<a class=\"button\" href=\"\(address)?\(place)&from=\(from)\">Places \(Words.number(from)) to \(Words.number(page.offset))</a> "
            )
        }
        if end < page.total {
            let last = min(end + Self.rowCount, page.total)
            links.append(
                "<a class=\"button\" href=\"\(address)?\(place)&from=\(end + 1)\">Places \(Words.number(end + 1)) to \(Words.number(last))</a>"
            )
        }
        return links.isEmpty ? nil : "<nav class=\"pager\" aria-label=\"Places\">\(links)</nav>"
    }

    /// The scores that it takes.
    private func marks(_ id: String, _ board: BoardSelector, _ glance: BoardGlance) async throws -> HTML? {
        guard glance.page.total >= 20 else { return nil }
        let found = try await service.distribution(
            key(id), board, ReadOptions(), isFromOtherEnd: glance.definition.isPlainSet
        ).value
        let names = [1: "Top 1%", 10: "Top 10%", 25: "Top quarter", 50: "Top half"]
        let format = ScoreFormat(found.marks.filter { names[$0.percent] != nil }.map(\.score))
        let items: [HTML] = found.marks.compactMap { mark in
            names[mark.percent].map { "<li>\($0) <strong>\(format.text(mark.score, column: 0))</strong></li>" }
        }
        return "<section><h2>What it takes</h2><ul class=\"marks\">\(items)</ul></section>"
    }

    private func expiry(_ definition: LeaderboardDefinition) -> HTML? {
        definition.expiry.idleDays.map { "<p>Who sends no score for \(Words.count($0, "day")) leaves the board.</p>" }
    }

    private func missingSnapshots(_ description: LeaderboardDescription) -> HTML? {
        guard description.hasOutgrownSnapshots else { return nil }
        let limit = Words.count(LeaderboardDescription.snapshotEntryCountMax, "player")
        return "<p class=\"error\">It gets no new snapshots while it has more than \(limit).</p>"
    }

    // MARK: Hiding

    func hideOrShow(on id: String) async throws -> Response {
        let (text, name) = try player(form)
        let isHidden = form["do"] == "hide"
        _ = try await service.setHidden(isHidden, key(id), user: name)
        try await desk.note(isHidden ? "player.hide" : "player.show", "\(id)/\(text)", in: project!)
        let place = Form(form["place"] ?? "")
        let board = BoardSelector(window: place["window"], season: place["season"])
        return dashboard.redirect(
            to:
                "\(home)/leaderboards/\(Form.encoded(id))?\(seasonQuery(board))&done=\(isHidden ? "hide" : "show")&who=\(Form.encoded(text))"
        )
    }

    private func done(on id: String, _ address: String, _ place: String) -> HTML? {
        guard let done = query["done"], let who = query["who"] else { return nil }
        let fields = [("user", who), ("place", place)]
        if done == "hide" {
            return toast(
                "<bdi>\(who)</bdi> is hidden on \(id). Only they can still see themselves.",
                undo: button("Undo", to: address, fields + [("do", "show")]))
        }
        return toast(
            "<bdi>\(who)</bdi> is back on \(id).", undo: button("Hide again", to: address, fields + [("do", "hide")]))
    }
}
