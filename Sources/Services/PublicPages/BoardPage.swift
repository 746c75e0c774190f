import ControlPlane
import Events
import Formats
import Leaderboards
import NodeCalls
import PageParts
import ShardModel

/// Who wins, and where am I?
extension BoardPages {
    /// Nil if the leaderboard is gone.
    func boardPage(_ board: PublicBoard, of project: Project, _ request: PageKey) async throws(ServiceError) -> HTML? {
        let key = LeaderboardKey(project: project.id.text, id: board.leaderboard)
        let description: LeaderboardDescription
        do throws(ServiceError) { description = try await service.describe(key).value } catch {
            guard case .refused = error else { throw error }
            return nil
        }
        let level = request.level.map { String(decoding: $0, as: UTF8.self) }
        let selector = board.selector(description.definition, level: level)
        let rows = request.rows
        guard let found = try await page(of: description, selector, .from(offset: 0, limit: max(rows, 10))) else {
            return nil
        }
        var shown = found
        shown.entries = Array(found.entries.prefix(rows))
        let definition = description.definition
        let picker = request.hasPicker ? try await picker(board, description, selector, request) : nil
        if request.isOverlay { return overlay(board, selector, shown, rows, definition, picker: picker) }
        var first = found
        first.entries = Array(found.entries.prefix(10))
        let summary = BoardSummary(description: description, page: first, board: selector)
        let wanted = request.user.map { String(decoding: $0, as: UTF8.self) }
        var own: Entry?
        if let wanted, let id = UserName.decoded(Array(wanted.utf8)),
            case let name = try await PlayerLinks(service, project: key.project)
                .player(id, on: key.id, reading: ReadOptions(ageMax: .seconds(1))),
            try await service.hidden(among: [name], in: key, ReadOptions(ageMax: .seconds(1))).isEmpty,
            try await names.concealed(among: [name], in: key.project).isEmpty
        {
            own = try await page(of: description, selector, .around(user: name, radius: 0))?.entries.first
        }
        var search = NameSearch()
        if own == nil, let wanted, let last = wanted.lastIndex(where: { !$0.isWhitespace }) {
            let typed = String(wanted[...last].drop(while: \.isWhitespace))
            search = await NameSearch(for: typed, on: description, selector, in: service, isPublic: true)
            own = search.only
        }
        let title = board.title ?? definition.title ?? board.leaderboard
        let end: HTML? = summary.end.map { end -> HTML in
            if summary.isOver(at: clock.now()) { return " The season has ended." }
            let left = Words.seconds(from: clock.now(), to: end)
            return
                " Ends in <strong><time datetime=\"\(end.description)\" data-left=\"long\">\(Words.span(left))</time></strong>."
        }
        let choice = board.levelQuery(selector, definition)
        let missing: HTML? = own == nil ? wanted.map { outcome(of: search, for: $0, on: board, choice) } : nil
        let kept = choice.isEmpty ? nil : hiddenInput("level", selector.levelChoice)
        let ground: HTML? = summary.ground.map { "<div class=\"ground\"><div class=\"wide\">\($0)</div></div>" }
        return HTML.document(
            "\(title) · \(project.name)", at: clock.now(), scripts: ["laurel.js", "board.js"], kind: "stage",
            style: board.style, isPublic: true,
            """
            <main class="wide two">
              <header>
                <p class="when" data-live>\(project.name) </p>
                <h1 class="\(title.split(separator: " ").contains { $0.count > 9 } ? "long" : "")">\(title)</h1>
                <p class="also"><strong><span data-total>\(Words.number(found.total))</span></strong> \(found.total == 1 ? "player is" : "players are") ranked.\(end)</p>
                \(picker)<form class="input joined" action="/b/\(board.slug)">\(kept)
                  <label for="who">Find your rank</label>
                  <input id="who" name="user" value="\(own?.name ?? wanted ?? "")" autocomplete="off">
                  <button class="button">Find me</button>
                </form>\(missing)
              </header>
              \(table(board, selector, shown, of: own, summary, rows, definition))
            </main>
            \(ground)
            <footer><p class="wide"><a href="/docs/"><img src="\(PageFile.path)/laurel.svg" alt="Laurel" width="60" height="20"></a> powers these live rankings.</p></footer>
            """)
    }

    private func picker(
        _ board: PublicBoard, _ description: LeaderboardDescription, _ selector: BoardSelector, _ request: PageKey
    ) async throws(ServiceError) -> HTML? {
        let prefix = request.levelPrefix.map { String(decoding: $0, as: UTF8.self) }
        var menu = try await service.levelMenu(
            of: description, including: selector, prefix: prefix, ReadOptions(ageMax: .seconds(1)), seenBy: [])
        // Retiring also unlists a level that a player has invented.
        for index in menu.indices {
            menu[index].rows.removeAll { $0.level.isRetired && $0.level.value != selector.value }
            guard let values = description.definition.allowedValues[menu[index].dimension] else { continue }
            let listed = Set(values)
            menu[index].rows.removeAll { $0.level.settings == nil && !listed.contains($0.level.value) }
        }
        var fields = request.user.map { [hiddenInput("user", String(decoding: $0, as: UTF8.self))] } ?? []
        if request.rows != board.rows { fields.append(hiddenInput("rows", String(request.rows))) }
        if request.isOverlay { fields.append(hiddenInput("overlay", "picker")) }
        return LevelPicker(menu, of: description.definition, showing: selector)
            .form(to: "/b/\(board.slug)", keeping: fields, prefix: prefix)
    }

    private func hiddenInput(_ name: String, _ value: String) -> HTML {
        "<input type=\"hidden\" name=\"\(name)\" value=\"\(value)\">"
    }

    /// What a search says that didn't lead to one player.
    private func outcome(of search: NameSearch, for text: String, on board: PublicBoard, _ choice: String) -> HTML {
        if search.isUnavailable {
            return "<p class=\"hint\" role=\"status\">Search is unavailable. Try again in a moment.</p>"
        }
        if search.entries.isEmpty, search.isPartial {
            return "<p class=\"hint\" role=\"status\">\(NameSearch.partialHint)</p>"
        }
        if search.entries.isEmpty {
            return "<p class=\"hint\" role=\"status\"><bdi>\(text)</bdi> isn’t on this leaderboard.</p>"
        }
        let items: [HTML] = search.entries.map { entry in
            let user = EventDocument.text(of: entry.user)
            return
                "<li><a href=\"/b/\(board.slug)?user=\(Form.encoded(user))\(choice)\"><bdi>\(entry.name ?? GuestLabel.text(for: user))</bdi></a> \(Words.ordinal(entry.rank.number))</li>"
        }
        return "<p class=\"hint\" role=\"status\">Which one are you?</p><ul class=\"marks\">\(items)</ul>"
    }

    /// For streams and embeds: the ranking alone, large and without a ground.
    private func overlay(
        _ board: PublicBoard, _ selector: BoardSelector, _ page: Page, _ rowCount: Int,
        _ definition: LeaderboardDefinition, picker: HTML?
    ) -> HTML {
        let title = board.title ?? definition.title ?? board.leaderboard
        return HTML.document(
            title, at: clock.now(), scripts: ["board.js"], frame: "clear", kind: "overlay", style: board.style,
            isPublic: true,
            """
            <main><h1 class="unseen">\(title)</h1>\(picker)
            \(table(board, selector, page, of: nil, nil, rowCount, definition))</main>
            """)
    }

    private func table(
        _ board: PublicBoard, _ selector: BoardSelector, _ page: Page, of own: Entry?, _ summary: BoardSummary?,
        _ rowCount: Int,
        _ definition: LeaderboardDefinition
    ) -> HTML {
        let (scoring, isTotal) = (definition.scoring(of: page, in: selector), selector.isStandings)
        let format = ScoreFormat(page.entries.map(\.score) + (own.map { [$0.score] } ?? []), of: scoring)
        let isOn = page.entries.contains { $0.user == own?.user }
        let further: HTML? =
            isOn ? nil : own.map { "<tbody>\(BoardRows.row($0, format, isOwn: true, isTotal: isTotal))</tbody>" }
        let places = summary.map { Charts.places($0.scores) } ?? []
        let rows: [HTML] = page.entries.enumerated().map { index, entry in
            BoardRows.row(
                entry, format, isOwn: entry.user == own?.user, isTotal: isTotal,
                x: places.indices.contains(index) ? places[index] : nil)
        }
        let user = own.map { "&user=" + Form.encoded(EventDocument.text(of: $0.user)) } ?? ""
        return """
            <table class="ranking" data-board="/b/\(board.slug)/live?limit=\(rowCount)\(user)\(board.levelQuery(selector, definition))" data-chart="first-ten"\(isTotal ? " data-standings" : "")\(ScoreFormat.attribute(for: scoring.columns))>
              <caption class="unseen">Top \(page.entries.count)</caption>
              <thead class="silent"><tr><th scope="col" class="place">Place</th><th scope="col">Player</th><th scope="col" class="num">Score</th></tr></thead>
              <tbody>\(rows)</tbody>\(further)
            </table>
            """
    }
}

extension PublicBoard {
    fileprivate var style: String? { colour == nil && accent == nil ? nil : "/b/\(slug)/colours.css" }

    /// Keeps the visitor's choice in an address.
    fileprivate func levelQuery(_ selector: BoardSelector, _ definition: LeaderboardDefinition) -> String {
        selector.dimension == nil && definition.contest.standings == nil || filter != nil
            ? "" : "&level=" + Form.encoded(selector.levelChoice)
    }

    /// The ranking that it shows. Visitors can't leave the page's own filter, or filter by other dimensions than levels.
    func selector(_ definition: LeaderboardDefinition, level: String? = nil) -> BoardSelector {
        let shown = window == WindowDefinition.allTimeName ? nil : window ?? definition.usualBoard.window
        let own = BoardSelector(window: shown, dimension: filter?.dimension, value: filter?.value)
        let chosen = level.map(own.choosing) ?? own.standings
        return filter == nil && definition.isOnLevels(chosen) ? chosen : own
    }
}
