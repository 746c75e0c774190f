package import Formats
package import ShardModel

// As JSON: in requests, in answers and in the database.
extension ReviewRule {
    package var json: JSONValue {
        var members = [
            JSONValue.Member("rule", .string(kind.rawValue)),
            JSONValue.Member(kind.field, Int64(exactly: number).map(JSONValue.integer) ?? .decimal(number)),
        ]
        if kind == .pace { members.append(JSONValue.Member("seconds", .integer(seconds))) }
        members.append(JSONValue.Member("then", .string(reaction.rawValue)))
        return .object(members)
    }

    /// Nil if it isn't the JSON of a rule.
    package init?(_ json: JSONValue) {
        guard case .string(let name)? = json["rule"], let kind = Kind(rawValue: name),
            let number = json[kind.field]?.number, case .string(let then)? = json["then"],
            let reaction = Reaction(rawValue: then)
        else { return nil }
        self.init(kind, number, reaction)
        if case .integer(let seconds)? = json["seconds"] { self.seconds = Int(seconds) }
    }
}

extension [ReviewRule] {
    /// As a JSON array.
    package var text: String { JSONValue.array(map(\.json)).description }

    /// Nil if the text isn't what `text` gives.
    package init?(_ text: String) {
        guard case .array(let elements)? = Array<UInt8>(text.utf8).withUnsafeBytes({ try? JSONValue($0) }) else {
            return nil
        }
        self = elements.compactMap { ReviewRule($0) }
        if count < elements.count { return nil }
    }
}

extension JSONValue {
    package var number: Double? {
        switch self {
        case .integer(let number): Double(number)
        case .decimal(let number): number
        default: nil
        }
    }
}
