import Formats
import Leaderboards
import ShardModel

extension DefinitionReader {
    private static let kinds = ReviewRule.Kind.allCases.map { ($0.rawValue, $0) }
    private static let reactions = ReviewRule.Reaction.allCases.map { ($0.rawValue, $0) }

    /// Reads `{"rules":[…]}`. The rules are valid only if `problems` is empty.
    mutating func rules(_ document: JSONValue) -> [ReviewRule] {
        var fields = fields(of: document, at: "")
        let elements = elements(fields.take("rules"), at: "rules", countMax: ReviewRule.Kind.allCases.count)
        // A response can be sent back.
        _ = fields.take("warnings")
        refuse(fields, at: "")
        let rules = (required(elements, at: "rules") ?? []).enumerated().compactMap { rule($1, at: "rules[\($0)]") }
        if Set(rules.map(\.kind)).count < rules.count {
            problem("rules", .invalidValue, "A leaderboard has one rule of each kind.")
        }
        return rules
    }

    private mutating func rule(_ value: JSONValue, at path: String) -> ReviewRule? {
        var fields = fields(of: value, at: path)
        let kind = choice(fields.take("rule"), at: "\(path).rule", Self.kinds)
        guard let kind = required(kind, at: "\(path).rule") else { return nil }
        let place = "\(path).\(kind.field)"
        var limit: Double?
        switch required(number(fields.take(kind.field), at: place), at: place) {
        case .integer(let number)?: limit = Double(number)
        case .decimal(let number)?: limit = number
        case nil: break
        }
        let reaction = choice(fields.take("then"), at: "\(path).then", Self.reactions) ?? .note
        let seconds = kind == .pace ? integer(fields.take("seconds"), at: "\(path).seconds") ?? 60 : 60
        refuse(fields, at: path)
        guard let limit else { return nil }
        if !kind.allows(limit) {
            let allowed =
                switch kind {
                case .beyond: "a finite number"
                case .jump, .outlier: "above 1"
                case .pace: "a whole number from 1 to \(ReviewRule.scoresMax)"
                }
            problem(place, .invalidValue, "It must be \(allowed).")
        }
        if !(1...ReviewRule.secondsMax).contains(seconds) {
            problem("\(path).seconds", .invalidValue, "It must be from 1 to \(ReviewRule.secondsMax).")
        }
        return ReviewRule(kind, limit, seconds: seconds, reaction)
    }
}
