internal import Formats
package import Leaderboards
package import ShardModel

/// Finds suspicious scores among the events of one leaderboard, which it gets in their order.
///
/// Shards check live scores. This tries rules on past ones.
package struct ScoreJudge: Sendable {
    package struct Finding: Hashable, Sendable {
        package var event: String
        package var user: String
        package var at: Timestamp
        package var rule: ReviewRule
        /// The reason in a sentence.
        package var reason: String
        /// As JSON writes it.
        package var score: String
        package var levels: [FeedEvent.Dimension] = []

        package init(event: String, user: String, at: Timestamp, rule: ReviewRule, reason: String, score: String) {
            self.event = event
            self.user = user
            self.at = at
            self.rule = rule
            self.reason = reason
            self.score = score
        }
    }

    package let rules: [ReviewRule]
    /// The leaderboard's first column.
    private let column: Column
    /// The score that it takes to be in the best tenth. Nil if there are too few to say.
    package var bestTenth: Double?
    /// In the definition's order.
    package var runDimensions: [String] = []
    /// The ranking that outliers are measured against. Nil for all-time.
    package var window: String?
    package var hasLevels: Bool { !runDimensions.isEmpty }
    /// `bestTenth` for each level, or 0.
    package var levelCutoffs: [FeedEvent.Dimension: Double] = [:]
    /// Each player's entry on each level, as the scores so far imply it. Events have only the overall one.
    private var levelEntries: [String: [FeedEvent.Dimension: Double]] = [:]
    /// The times of each player's last scores, as far as `pace` looks back.
    private var times: [String: [Int64]] = [:]
    /// Players who need no other review for a rule.
    private var settled: Set<Settled> = []
    private static let playerCountMax = 100_000

    private struct Settled: Hashable {
        var user: String
        var kind: ReviewRule.Kind
    }

    package init(_ rules: [ReviewRule], column: Column) {
        self.rules = rules
        self.column = column
    }

    /// Leaves out what is found of the same player by the same rule from now on.
    package mutating func settle(_ finding: Finding) {
        if settled.count >= Self.playerCountMax { settled = [] }
        settled.insert(Settled(user: finding.user, kind: finding.rule.kind))
    }

    package mutating func findings(in event: EventDocument) -> [Finding] {
        guard event.type == .scoreChanged || event.type == .scoreKept, let user = event.user else { return [] }
        let pace = pace(of: event)
        let details = event.parsedDetails
        let isIncrement = column.operator != .sum && details?["operator"] == .string("sum")
        let source = isIncrement ? details : details?["submitted"] ?? details
        guard let written = source?.first("score"), let score = written.number else { return [] }
        let levels = hasLevels ? Self.levels(of: event) : []
        if levelEntries.count >= Self.playerCountMax { levelEntries = [:] }
        let entries = levels.map { levelEntries[user]?[$0] }
        let sent = details?["submitted"]?.first("score")?.number ?? score
        let values = entries.map { isIncrement ? ($0 ?? 0) + sent : score }
        for index in levels.indices {
            levelEntries[user, default: [:]][levels[index]] = entry(isIncrement ? nil : entries[index], values[index])
        }
        return rules.compactMap { rule -> Finding? in
            if rule.kind.compares, !levels.isEmpty {
                let references = rule.kind == .jump ? entries : levels.map { levelCutoffs[$0] }
                // As in the shard, only the main level excuses a score by having nothing to compare.
                let main = runDimensions.compactMap { name in levels.firstIndex { $0.name == name } }.first ?? 0
                let others: [Int] = levels.indices.filter { $0 != main && (references[$0] ?? 0) > 0 }
                let judged = [main] + others
                return finding(
                    rule, judged.map { values[$0] }, judged.map { references[$0] ?? 0 }, of: user, in: event)?
                    .naming(levels)
            }
            let reference: Double? =
                switch rule.kind {
                case .beyond: 0
                case .jump: details?.first("previous_score")?.number
                case .outlier: bestTenth
                case .pace: Double(pace)
                }
            guard let reference, rule.applies(to: column), !settled.contains(Settled(user: user, kind: rule.kind)),
                rule.isBroken(by: score, reference: reference, isAscending: column.order == .ascending)
            else { return nil }
            let reason = rule.reason(written.description, Column.Value.decimal(reference).text)
            return Finding(
                event: event.id, user: user, at: event.at, rule: rule, reason: reason, score: written.description
            ).naming(rule.kind == .pace ? [] : levels)
        }
    }

    /// Sorted by dimension.
    package static func levels(of event: EventDocument) -> [FeedEvent.Dimension] {
        guard case .object(let members)? = event.parsedDetails?["run_dimensions"] else { return [] }
        return members.sorted { $0.name < $1.name }.compactMap {
            guard case .string(let value) = $0.value else { return nil }
            return FeedEvent.Dimension(name: $0.name, value: value)
        }
    }

    /// Nil unless the score breaks the rule in each of its levels.
    private func finding(
        _ rule: ReviewRule, _ values: [Double], _ references: [Double], of user: String, in event: EventDocument
    ) -> Finding? {
        let isAscending = column.order == .ascending
        guard rule.applies(to: column), !settled.contains(Settled(user: user, kind: rule.kind)), values[0].isFinite,
            zip(values, references).allSatisfy({ rule.isBroken(by: $0, reference: $1, isAscending: isAscending) })
        else { return nil }
        let score = Column.Value.decimal(values[0]).text
        let reason = rule.reason(score, Column.Value.decimal(references[0]).text)
        return Finding(event: event.id, user: user, at: event.at, rule: rule, reason: reason, score: score)
    }

    private func entry(_ old: Double?, _ score: Double) -> Double {
        guard let old else { return score }
        switch column.operator {
        case .best: return column.order == .ascending ? min(old, score) : max(old, score)
        case .min: return min(old, score)
        case .max: return max(old, score)
        case .sum, .count: return old + score
        case .latest: return score
        }
    }

    /// Counts the player's scores up to this one.
    private mutating func pace(of event: EventDocument) -> Int {
        guard let seconds = rules.first(where: { $0.kind == .pace })?.seconds, let user = event.user else { return 0 }
        // Bounds memory. The counts of all players start again.
        if times.count >= Self.playerCountMax { times = [:] }
        let now = event.at.milliseconds
        var recent = times[user, default: []].filter { $0 > now - Int64(seconds) * 1000 }
        recent.append(now)
        times[user] = Array(recent.suffix(ReviewRule.scoresMax + 1))
        return recent.count
    }
}

extension JSONValue {
    /// The first column of a score, whether it has one or several.
    fileprivate func first(_ name: String) -> JSONValue? {
        if let value = self[name], value != .null { return value }
        guard case .array(let values)? = self[name + "s"] else { return nil }
        return values.first
    }
}
