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
            isStandings ? [("level", levelChoice)] : [("dimension", dimension), ("value", value)]
        return ([("window", window ?? "all"), ("season", season)] + filter).compactMap { name, text in
            text.map { (name, $0) }
        }
    }

    /// The same ranking in another season.
    func inSeason(_ season: String?) -> Self {
        Self(window: window, season: season, dimension: dimension, value: value)
    }

    /// Narrows it to the `level` of a query, or to its `dimension` and `value` if it has both.
    func filtered(by query: Form) -> Self {
        if let level = query["level"] { return choosing(level) }
        guard let dimension = query["dimension"], let value = query["value"] else { return self }
        return Self(window: window, season: season, dimension: dimension, value: value)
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

    /// The ranking to show first: the overall standings, unless they lack the players.
    func usualSummary(_ leaderboard: LeaderboardDescription) async throws -> BoardSummary? {
        let board = leaderboard.definition.usualBoard
        if leaderboard.definition.contest.standings != nil,
            let overall = try await summary(leaderboard, at: board.standings),
            overall.page.total > 0 || leaderboard.entryCount == 0
        {
            return overall
        }
        return try await summary(leaderboard, at: board)
    }
}

extension Reward {
    /// Such as " on each track". Empty for an ordinary reward.
    var scopeInWords: String {
        guard let dimension else { return isForStandings ? " overall" : "" }
        return value.map { " on \(dimension) \($0)" } ?? " on each \(dimension)"
    }
}

extension View {
    func levelForm(_ picker: LevelPicker, _ board: BoardSelector, at path: String) -> HTML? {
        let season = BoardSelector(window: board.window, season: board.season)
        return picker.form(to: path, keeping: hiddenInputs(season.fields), prefix: query.trimmed("levels"))
    }

    /// A form that narrows the page at `path` to one value of a dimension that describes players.
    func dimensionFilter(_ definition: LeaderboardDefinition, _ board: BoardSelector, at path: String) -> HTML? {
        let names = definition.dimensions(in: board.window).filter { !definition.runDimensions.contains($0) }
        if names.isEmpty { return nil }
        let whole = BoardSelector(window: board.window, season: board.season)
        let board = definition.isOnLevels(board) ? whole : board
        let reset: HTML? = board == whole ? nil : " <a href=\"\(path)?\(whole.query)\">Clear filter</a>"
        return """
            <section><h2>Filter</h2><form class="stack" action="\(path)">\
            <input type="hidden" name="window" value="\(board.window ?? "all")"><input type="hidden" name="season" value="\(board.season ?? "")">
              \(select("dimension", "Dimension", names.map { ($0, $0) }, chosen: board.dimension ?? ""))
              <div class="input"><label for="value">Value</label><input id="value" name="value" value="\(board.value ?? "")" dir="auto" autocapitalize="off"></div>
              <p class="acts"><button class="button">Filter</button>\(reset)</p></form></section>
            """
    }
}
