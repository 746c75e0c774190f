import Formats
import Leaderboards
import ShardModel
import UseCases

extension ObjectReader {
    private static let kinds = ReviewRule.Kind.allCases.map { ($0.rawValue, $0) }
    private static let reactions = ReviewRule.Reaction.allCases.map { ($0.rawValue, $0) }

    /// Reads `{"rules":[…]}`.
    func rules() -> [ReviewRule] {
        let listed = list("rules", countMax: ReviewRule.Kind.allCases.count)
        // A response can be sent back.
        _ = take("warnings")
        refuseRest()
        let rules = (required(listed, at: "rules") ?? []).compactMap { name, value in
            ObjectReader(value, at: name, findings).rule()
        }
        if Set(rules.map(\.kind)).count < rules.count {
            problem("rules", .invalidValue, "A leaderboard has one rule of each kind.")
        }
        return rules
    }

    private func rule() -> ReviewRule? {
        guard let kind = required(choice("rule", Self.kinds), at: "rule") else { return nil }
        let limit = number(take(kind.field, required: true), at: kind.field)?.double
        let reaction = choice("then", Self.reactions) ?? .note
        let seconds = kind == .pace ? integer("seconds") ?? 60 : 60
        refuseRest()
        guard let limit else { return nil }
        if !kind.allows(limit) {
            let allowed =
                switch kind {
                case .beyond: "a finite number"
                case .jump, .outlier: "above 1"
                case .pace: "a whole number from 1 to \(ReviewRule.scoresMax)"
                }
            problem(kind.field, .invalidValue, "It must be \(allowed).")
        }
        if !(1...ReviewRule.secondsMax).contains(seconds) {
            problem("seconds", .invalidValue, "It must be from 1 to \(ReviewRule.secondsMax).")
        }
        return ReviewRule(kind, limit, seconds: seconds, reaction)
    }
}
