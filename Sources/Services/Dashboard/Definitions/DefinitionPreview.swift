import Formats
import Leaderboards
import PageParts

/// Shows what a draft definition would do: a sample ranking, the next seasons and the prizes.
struct DefinitionPreview {
    let id: String
    /// May be invalid. The parts that have a problem are left out.
    let definition: LeaderboardDefinition
    let problems: [DefinitionProblem]
    let now: Timestamp

    /// In order of arrival, with each player's distance from the lead. Two are level, to show the tie rule.
    private static let players: [(name: String, gap: Double)] = [
        ("Mira", 0), ("Kofi", 0.22), ("Ines", 0.47), ("Ravi", 0.47), ("Tuva", 1),
    ]

    func render() -> HTML { "\(ranking)\(seasons)\(listSection("Prizes", prizes))" }

    private func isValid(_ path: String) -> Bool { !problems.contains { $0.field.hasPrefix(path) } }

    private var ranking: HTML? {
        guard isValid("columns"), !definition.columns.isEmpty else { return nil }
        let players = definition.tie == .last ? [0, 1, 3, 2, 4].map { Self.players[$0] } : Self.players
        let scores = players.map { player in Score(definition.columns.indices.map { sample($0, gap: player.gap) }) }
        let format = ScoreFormat(scores, of: definition)
        let rows: [HTML] = scores.enumerated().map { index, score in
            let ahead = scores.prefix { $0 != score }
            let rank =
                switch definition.tie {
                case .sharedWithGap: ahead.count + 1
                case .sharedDense: Set(ahead).count + 1
                case .first, .last, .member: index + 1
                }
            return """
                <tr><td class="place">\(rankBadge(rank))</td><th scope="row">\(players[index].name)</th>\
                <td class="num score">\(format.text(score))</td></tr>
                """
        }
        let names = definition.columns.map(\.name).joined(separator: " · ")
        return """
            <div class="field sample"><p class="when">Preview with sample players</p>\
            <h2><bdi>\(definition.title ?? (id.isEmpty ? "Your leaderboard" : id))</bdi></h2>\
            \(dataTable(rows, "Rank", "Player", .number(names), kind: "ranking"))\
            <p class="soft">\(isValid("windows") ? definition.inSentences : "")</p></div>
            """
    }

    /// A typical value for the column's format, within its bounds.
    private func sample(_ index: Int, gap: Double) -> Column.Value {
        let column = definition.columns[index]
        var (low, high) = column.operator == .count ? (12.0, 48.0) : (7315.25, 12480.75)
        if let second = definition.notations[index]?.format?.unitsPerSecond {
            (low, high) = (83.456 * second, 91.207 * second)
        }
        let (minimum, maximum) = (column.minimum?.double ?? -.infinity, column.maximum?.double ?? .infinity)
        if column.operator != .count {
            if low < minimum { (low, high) = (minimum, minimum * 1.5) }
            if high > maximum { (low, high) = (max(minimum, maximum - max(4, abs(maximum) / 2)), maximum) }
        }
        let share = column.order == .ascending ? gap : 1 - gap
        func limited(_ value: Double) -> Double { min(max(value, -9e18), 9e18) }
        let value = limited(low) * (1 - share) + limited(high) * share
        if column.type == .integer { return .integer(Int64(exactly: value.rounded()) ?? 0) }
        return .decimal(column.fixedPoint?.rounded(value) ?? value)
    }

    private var seasons: HTML? {
        let time = definition.time(at: now)
        let lists: [HTML] = definition.windows.enumerated().compactMap { index, window in
            guard isValid("windows[\(index)]"), window.schedule != .allTime,
                let zone = TimeZoneRules(id: window.timeZone)
            else { return nil }
            func local(_ instant: Timestamp) -> String {
                let civil = zone.local(at: instant).asUTC
                let isNear = abs(instant.day - time.day) < 180
                return "\(isNear ? Words.day(civil) : Words.date(civil)), \(Words.clock(civil))"
            }
            var lines: [(String, Timestamp)] = window.upcoming(3, after: time).map { ($0.id, $0.start) }
            if case .fixed(let from, let until) = window.schedule { lines = [("Start", from), ("End", until)] }
            let items: [HTML] = lines.map { "<li>\($0.0) <strong>\(local($0.1))</strong></li>" }
            let kind: String = window.snapshotsKept == nil ? "" : " (snapshots)"
            return "<p class=\"soft\">\(window.name)\(kind) · \(window.timeZone)</p><ul class=\"marks\">\(items)</ul>"
        }
        return lists.isEmpty ? nil : "<section><h2>Next seasons</h2>\(lists)</section>"
    }

    private var prizes: [HTML] {
        definition.contest.rewards.enumerated().filter { isValid("rewards[\($0.offset)]") }.map { _, reward in
            let items: [String] = (JSONValue.items(ofPrize: reward.prize) ?? []).map { item in
                switch item.value {
                case .integer(let count): "\(Words.number(Int(count))) \(item.name)"
                case .string(let text): "\(item.name): \(text)"
                default: "\(item.name): \(item.value.description)"
                }
            }
            return """
                <li>\(reward.name) <strong><bdi>\(items.joined(separator: ", "))</bdi></strong>\
                <small>\(winners(of: reward))</small></li>
                """
        }
    }

    private func winners(of reward: Reward) -> String {
        let limit = reward.rank.map { Words.number($0) } ?? FieldFormat.percent.text(reward.millionths ?? 0) + "%"
        var text = reward.rank == 1 ? "1st place" : "Top \(limit)"
        text += reward.scopeInWords
        if reward.window == definition.cohortWindow, reward.scope == .leaderboard { text += " in each cohort" }
        if let league = reward.league { text += " of the \(league) league" }
        if let score = reward.minimumScore, isValid("columns") {
            text += ", with \(definition.formatter().exact(score)) or better"
        }
        return definition.windows.count > 1 ? "\(text) (\(reward.window))" : text
    }
}
