import Leaderboards
import PageParts
import ShardModel

/// Fields as part of an address. Those without a value are left out.
func queryString(_ fields: [(String, String?)]) -> String {
    fields.compactMap { name, value in value.map { "\(Form.encoded(name))=\(Form.encoded($0))" } }.joined(
        separator: "&")
}

extension BoardSelector {
    /// The ranking as part of an address.
    var query: String {
        queryString([("window", window ?? "all"), ("season", season), ("dimension", dimension), ("value", value)])
    }

    /// Narrows it to the `dimension` and `value` of a query, if that has both.
    func filtered(by query: Form) -> Self {
        guard let dimension = query["dimension"], let value = query["value"] else { return self }
        return Self(window: window, season: season, dimension: dimension, value: value)
    }
}

extension LeaderboardDefinition {
    /// Cohorts exist only in their tournament's window.
    func dimensions(in window: String?) -> [String] { dimensions.filter { !isCohort($0) || window == cohortWindow } }
}

extension View {
    /// A form that narrows the page at `path` to one value of a dimension.
    func dimensionFilter(_ definition: LeaderboardDefinition, _ board: BoardSelector, at path: String) -> HTML? {
        let names = definition.dimensions(in: board.window)
        if names.isEmpty { return nil }
        let whole = BoardSelector(window: board.window, season: board.season)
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
