package import Leaderboards
package import ShardModel

/// A form that chooses a level's ranking, the overall standings, or the ranking that mixes all levels.
package struct LevelPicker: Sendable {
    /// One for each run dimension.
    private let pages: [LevelPage]
    private let hasStandings: Bool
    private let hasMix: Bool
    private let board: BoardSelector

    package init(_ pages: [LevelPage], of definition: LeaderboardDefinition, showing board: BoardSelector) {
        (self.pages, hasStandings, self.board) = (pages, definition.contest.standings != nil, board)
        hasMix = !definition.contest.rankingsOff.contains(.scores)
    }

    /// Nil unless the ranking is that of a known level.
    package var level: Level? {
        pages.first { $0.dimension == board.dimension }?.rows.first { $0.level.value == board.value }?.level
    }

    /// Nil if the leaderboard has no levels.
    ///
    /// - Parameters:
    ///   - fields: hidden inputs
    ///   - prefix: what the list was narrowed to
    package func form(to path: String, keeping fields: [HTML], prefix: String?) -> HTML? {
        if pages.isEmpty { return nil }
        let noun = pages.count == 1 ? pages[0].dimension : "level"
        var options = hasMix ? [option(BoardSelector(), "Any \(noun)")] : []
        if hasStandings { options.insert(option(board.standings, "Overall standings"), at: 0) }
        for page in pages {
            var own: [HTML] = page.rows.map(\.level).map { level in
                let label = level.isRetired ? "\(level.label) (retired)" : level.label
                return option(BoardSelector(dimension: page.dimension, value: level.value), label)
            }
            if page.dimension == board.dimension, level == nil { own.append(option(board, "Unlisted \(noun)")) }
            options += pages.count == 1 ? own : ["<optgroup label=\"\(page.dimension)\">\(own)</optgroup>"]
        }
        let search: HTML = """
            <label for="levels">List only IDs that start with</label>\
            <input id="levels" name="levels" value="\(prefix ?? "")" autocomplete="off" autocapitalize="off">\
            <button class="button">List</button>
            """
        return """
            <form class="input joined picker" action="\(path)">\(fields)\
            <label for="level">\(noun.prefix(1).uppercased() + String(noun.dropFirst()))</label>\
            <select id="level" name="level">\(options)</select><button class="button">Show</button>\
            \(prefix != nil || pages.contains(where: \.hasMore) ? search : nil)</form>
            """
    }

    private func option(_ ranking: BoardSelector, _ label: String) -> HTML {
        let isOnLevels = board.isStandings || pages.contains { $0.dimension == board.dimension }
        let isChosen = ranking.levelChoice == (isOnLevels ? board : BoardSelector()).levelChoice
        return "<option value=\"\(ranking.levelChoice)\"\(isChosen ? " selected" : "")>\(label)</option>"
    }
}

extension BoardSelector {
    /// The parameter `level` of a page's address: `overall`, `any`, or as in `track:alps`.
    package var levelChoice: String {
        dimension == nil ? "any" : isStandings ? "overall" : rankingName.text
    }

    /// The ranking of the same season that a `levelChoice` or a `RankingName` names. Nil for `main` and `cohort`.
    package func choosing(_ choice: String) -> Self? {
        choice == standings.levelChoice ? standings : selecting(named: RankingName(choice) ?? .scores)
    }
}

extension LeaderboardDefinition {
    /// The definition by which the first column of a ranking is formatted. Points aren't times, for example.
    package func scoring(of page: Page, in board: BoardSelector) -> Self {
        guard board.isStandings, page.columns.first == "points" else { return self }
        return Self(columns: [Column(name: "points", type: .integer, order: .descending, operator: .sum)])
    }
}

extension ScoreFormat {
    /// A score, or a total of the standings with its number of levels.
    package func cell(_ score: Score, isTotal: Bool) -> HTML {
        guard isTotal, score.count > 1 else { return "\(text(score))" }
        return
            "\(text(score, column: 0))<small class=\"levels\">\(Words.count(Int(score.value(1).double), "level"))</small>"
    }
}
