internal import JSON
package import Leaderboards
internal import ShardModel

/// Finds suspicious scores among the events of one leaderboard, which it gets in their order.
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
    /// Whether lower scores are better.
    private let isAscending: Bool
    /// The score that it takes to be in the best tenth. Nil if there are too few to say.
    package var bestTenth: Double?
    /// The times of each player's last scores, as far as `pace` looks back.
    private var times: [String: [Int64]] = [:]
    /// Players who need no other review for a rule.
    private var settled: Set<Settled> = []
    private static let playerCountMax = 100_000

    private struct Settled: Hashable {
        var user: String
        var kind: ReviewRule.Kind
    }

    /// With fewer entries, the best tenth says nothing.
    package static let entryCountMin = 100

    package init(_ rules: [ReviewRule], isAscending: Bool) {
        self.rules = rules
        self.isAscending = isAscending
    }

    /// The seconds that it looks back.
    package var memory: Int? { rules.first { $0.kind == .pace }?.seconds }

    /// Notes an event that was judged before.
    package mutating func remember(_ event: EventDocument) { _ = pace(of: event) }

    /// Leaves out what is found of the same player by the same rule from now on.
    package mutating func settle(_ finding: Finding) {
        if settled.count >= Self.playerCountMax { settled = [] }
        settled.insert(Settled(user: finding.user, kind: finding.rule.kind))
    }

    package mutating func findings(in event: EventDocument) -> [Finding] {
        guard event.type == .scoreChanged || event.type == .scoreKept, let user = event.user else { return [] }
        let pace = pace(of: event)
        let details = Array("{\(event.details)}".utf8).withUnsafeBytes { try? JSONValue($0) }
        guard let written = details?.first("score"), let score = written.number else { return [] }
        return rules.compactMap { rule in
            if settled.contains(Settled(user: user, kind: rule.kind)) { return nil }
            let reason: String? =
                switch rule.kind {
                case .beyond:
                    isBetter(score, than: rule.number) ? "\(written) is beyond \(text(rule.number))." : nil
                case .jump:
                    details?.first("previous_score").flatMap { last in
                        compare(written, last, by: rule.number, "the player's score before")
                    }
                case .outlier:
                    bestTenth.flatMap {
                        compare(written, number($0), by: rule.number, "what it takes to be in the best tenth")
                    }
                case .pace:
                    pace > Int(rule.number) ? "\(pace) scores within \(rule.seconds) seconds." : nil
                }
            return reason.map {
                Finding(event: event.id, user: user, at: event.at, rule: rule, reason: $0, score: written.description)
            }
        }
    }

    private func isBetter(_ score: Double, than other: Double) -> Bool { isAscending ? score < other : score > other }

    /// A sentence if a score is better than another by a factor. Only positive ones can be compared so.
    private func compare(_ score: JSONValue, _ other: JSONValue, by factor: Double, _ what: String) -> String? {
        guard let new = score.number, let old = other.number, new > 0, old > 0 else { return nil }
        let ratio = isAscending ? old / new : new / old
        guard ratio >= factor else { return nil }
        return "\(score) is \(text((ratio * 10).rounded(.down) / 10)) times better than \(what), \(other)."
    }

    private func text(_ number: Double) -> String { self.number(number).description }
    private func number(_ number: Double) -> JSONValue {
        Int64(exactly: number).map(JSONValue.integer) ?? .decimal(number)
    }

    /// Counts the player's scores up to this one.
    private mutating func pace(of event: EventDocument) -> Int {
        guard let memory, let user = event.user, event.type == .scoreChanged || event.type == .scoreKept else {
            return 0
        }
        // Bounds memory. The counts of all players start again.
        if times.count >= Self.playerCountMax { times = [:] }
        let now = event.at.milliseconds
        var recent = times[user, default: []].filter { $0 > now - Int64(memory) * 1000 }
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
