/// A JSON value of any shape: what --json prints, and what requests send.
enum JSONValue: Hashable, Sendable {
    case null
    case boolean(Bool)
    case integer(Int64)
    case decimal(Double)
    case string(String)
    case array([JSONValue])
    case object([String: JSONValue])

    /// An object with those members that have a value.
    static func members(_ members: (String, JSONValue?)...) -> JSONValue {
        .object(Dictionary(uniqueKeysWithValues: members.compactMap { name, value in value.map { (name, $0) } }))
    }

    /// Null if there is no such member.
    subscript(name: String) -> JSONValue {
        if case .object(let members) = self { members[name] ?? .null } else { .null }
    }

    /// Empty unless it is an array.
    var elements: [JSONValue] { if case .array(let elements) = self { elements } else { [] } }

    /// The object with one member replaced, or removed if the value is nil. Anything else becomes an object with that member.
    func setting(_ name: String, to value: JSONValue?) -> JSONValue {
        var members: [String: JSONValue] = [:]
        if case .object(let own) = self { members = own }
        members[name] = value
        return .object(members)
    }

    /// The object with the member at a path replaced.
    func setting(_ path: ArraySlice<String>, to value: JSONValue) -> JSONValue {
        guard let name = path.first else { return value }
        var inner = JSONValue.null
        if case .object(let members) = self { inner = members[name] ?? .null }
        return setting(name, to: inner.setting(path.dropFirst(), to: value))
    }
}

extension JSONValue: Codable {
    init(from decoder: any Decoder) throws {
        let value = try decoder.singleValueContainer()
        if value.decodeNil() {
            self = .null
        } else if let boolean = try? value.decode(Bool.self) {
            self = .boolean(boolean)
        } else if let integer = try? value.decode(Int64.self) {
            self = .integer(integer)
        } else if let decimal = try? value.decode(Double.self) {
            self = .decimal(decimal)
        } else if let string = try? value.decode(String.self) {
            self = .string(string)
        } else if let elements = try? value.decode([JSONValue].self) {
            self = .array(elements)
        } else {
            self = .object(try value.decode([String: JSONValue].self))
        }
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .null: try container.encodeNil()
        case .boolean(let boolean): try container.encode(boolean)
        case .integer(let number): try container.encode(number)
        case .decimal(let number): try container.encode(number)
        case .string(let string): try container.encode(string)
        case .array(let elements): try container.encode(elements)
        case .object(let members): try container.encode(members)
        }
    }
}
