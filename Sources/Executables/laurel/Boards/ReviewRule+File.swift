import Events
import Formats
import ShardModel

extension [ReviewRule] {
    /// Validates here, because the node can't check the rules of a leaderboard that doesn't exist yet.
    ///
    /// - Parameter place: of the list in its file, for errors
    init(_ list: JSONValue, at place: String) throws {
        guard case .array(let elements) = list else { throw Failure(.usage, "\(place) isn't a list.") }
        self = []
        for (index, element) in elements.enumerated() {
            guard let rule = ReviewRule(element.setting("then", to: element["then"] ?? .string("note"))),
                rule.kind.allows(rule.number), 1...ReviewRule.secondsMax ~= rule.seconds,
                element.fields.allSatisfy({ $0.key == rule.kind.field || rule.json[$0.key] == $0.value })
            else {
                let example = ReviewRule(.beyond, 500, .hide).json
                throw Failure(.usage, "\(place)[\(index)] isn't a valid review rule, such as \(example).")
            }
            if contains(where: { $0.kind == rule.kind }) {
                throw Failure(.usage, "\(place) has the rule \(rule.kind.rawValue) twice.")
            }
            append(rule)
        }
    }

    var document: JSONValue { .array(map(\.json)) }
}

extension AdminClient {
    func reviewRules(of id: String) async throws -> [ReviewRule] {
        try await [ReviewRule](send(.get, "leaderboards/\(escaped(id))/rules")[field: "rules"], at: "\(id): rules")
    }

    func setReviewRules(_ rules: [ReviewRule], of id: String) async throws {
        let answer = try await send(.put, "leaderboards/\(escaped(id))/rules", body: ["rules": rules.document])
        for warning in answer[list: "warnings"] {
            Output.complain(Output.printable("warning: \(id): \(warning[cell: "message"])"))
        }
    }
}
