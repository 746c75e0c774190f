import Leaderboards
import NodeCalls
import PageParts
import ShardModel

/// Fields as part of an address. Those without a value are left out.
func queryString(_ fields: [(String, String?)]) -> String {
    fields.compactMap { name, value in value.map { "\(Form.encoded(name))=\(Form.encoded($0))" } }.joined(
        separator: "&")
}

extension BoardSelector {
    /// The ranking as part of an address.
    var query: String { queryString(fields) }

    var fields: [(String, String)] {
        let filter: [(String, String?)] =
            isStandings
            ? [("level", levelChoice)]
            : clanDimension != nil ? [("ranking", rankingName.text)] : [("dimension", dimension), ("value", value)]
        return ([("window", window ?? "all"), ("season", season)] + filter).compactMap { name, text in
            text.map { (name, $0) }
        }
    }

    /// The same ranking in another season.
    func inSeason(_ season: String?) -> Self {
        Self(window: window, season: season, dimension: dimension, value: value)
    }

    /// The ranking of the same season that a query names. Nil if it means the main one.
    func chosen(by query: Form) -> Self? {
        if let choice = query["ranking"] ?? query["level"] { return choosing(choice) }
        guard let dimension = query["dimension"], let value = query["value"] else { return nil }
        return Self(window: window, season: season, dimension: dimension, value: value)
    }

    func filtered(by query: Form) -> Self { chosen(by: query) ?? self }

    /// Like `fields`, for a page that shows the main ranking unless it is told otherwise.
    func fields(in definition: LeaderboardDefinition) -> [(String, String)] {
        let isImplied = dimension != nil || [.scores, .cohort].contains(definition.mainRanking(in: window))
        return isImplied ? fields : fields + [("ranking", RankingName.scores.text)]
    }
}

extension LeaderboardDefinition {
    /// Cohorts exist only in their tournament's window.
    func dimensions(in window: String?) -> [String] { dimensions.filter { !isCohort($0) || window == cohortWindow } }
}

extension RequestContext {
    func levelPicker(of leaderboard: LeaderboardDescription, showing board: BoardSelector) async throws -> LevelPicker {
        let menu = try await service.levelMenu(of: leaderboard, including: board, prefix: query.trimmed("levels"))
        return LevelPicker(menu, of: leaderboard.definition, showing: board)
    }

    /// The ranking that the request names, or else the main one.
    func ranking(of leaderboard: LeaderboardDescription, in season: BoardSelector) async throws -> BoardSelector {
        if query["ranking"] == RankingName.clans(by: nil).text {
            return season.selecting(named: leaderboard.definition.naming(.clans(by: nil))) ?? season
        }
        if let chosen = season.chosen(by: query) { return chosen }
        let main = try await service.shownBoard(of: leaderboard, in: season)
        // Scores without a level or a clan are in no other ranking.
        guard main.dimension != nil, try await page(of: leaderboard, main, .from(offset: 0, limit: 0))?.total ?? 0 == 0,
            try await page(of: leaderboard, season, .from(offset: 0, limit: 0))?.total ?? 0 > 0,
            !leaderboard.definition.runDimensions.contains(main.dimension ?? "")
        else { return main }
        return season
    }

    /// The main ranking of the running season, for lists. Without one, it has only the number of players.
    func usualSummary(_ leaderboard: LeaderboardDescription) async throws -> BoardSummary? {
        let season = leaderboard.definition.usualBoard
        guard
            var page = try await page(
                of: leaderboard, leaderboard.definition.readable(season), .from(offset: 0, limit: 10))
        else { return nil }
        let main = try await service.mainBoard(of: leaderboard, in: season)
        if main == nil || leaderboard.definition.isOff(season) { page.entries = [] }
        let scores = BoardSummary(description: leaderboard, page: page, board: season)
        guard let main, main != season, var summary = try await summary(leaderboard, at: main), summary.page.total > 0
        else { return scores }
        summary.playerCount = scores.page.total
        return summary
    }
}

extension Reward {
    /// Such as " on each track". Empty for an ordinary reward.
    var scopeInWords: String {
        if let clans { return " by \(clans), for each member" }
        guard let dimension else { return isForStandings ? " overall" : "" }
        return value.map { " on \(dimension) \($0)" } ?? " on each \(dimension)"
    }
}

extension View {
    /// A row's player, or its clan's members.
    func link(to entry: Entry, in summary: BoardSummary) -> HTML {
        guard let dimension = summary.board.clanDimension else { return link(to: text(of: entry.user)) }
        let members = summary.board.selecting(.level(dimension: dimension, value: text(of: entry.user)))
        let address = "\(home)/leaderboards/\(Form.encoded(summary.id))?\(members.query)"
        return "<a href=\"\(address)\"><bdi>\(text(of: entry.user))</bdi></a>"
    }

    func levelForm(_ picker: LevelPicker, _ board: BoardSelector, at path: String) -> HTML? {
        let season = BoardSelector(window: board.window, season: board.season)
        return picker.form(to: path, keeping: hiddenInputs(season.fields), prefix: query.trimmed("levels"))
    }

    /// A form that narrows the page at `path` to one value of a dimension that describes players.
    func dimensionFilter(_ definition: LeaderboardDefinition, _ board: BoardSelector, at path: String) -> HTML? {
        let names = definition.dimensions(in: board.window).filter { !definition.runDimensions.contains($0) }
        if names.isEmpty || definition.contest.rankingsOff.contains(.scores) { return nil }
        let whole = BoardSelector(window: board.window, season: board.season)
        let board = definition.isOnLevels(board) || board.clanDimension != nil ? whole : board
        let reset: HTML? =
            board == whole ? nil : " <a href=\"\(path)?\(queryString(whole.fields(in: definition)))\">Clear filter</a>"
        return """
            <section><h2>Filter</h2><form class="stack" action="\(path)">\
            <input type="hidden" name="window" value="\(board.window ?? "all")"><input type="hidden" name="season" value="\(board.season ?? "")">
              \(select("dimension", "Dimension", names.map { ($0, $0) }, chosen: board.dimension ?? ""))
              <div class="input"><label for="value">Value</label><input id="value" name="value" value="\(board.value ?? "")" dir="auto" autocapitalize="off"></div>
              <p class="acts"><button class="button">Filter</button>\(reset)</p></form></section>
            """
    }
}
