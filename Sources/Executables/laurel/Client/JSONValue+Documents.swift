package import Formats

// These helpers sort members by name, so comparisons don't depend on the order in a response or file.
extension JSONValue {
    init(fields: [String: JSONValue]) {
        self = .object(fields.sorted { $0.key < $1.key }.map { Member($0.key, $0.value) })
    }

    /// An object with those members that have a value.
    static func members(_ members: (String, JSONValue?)...) -> JSONValue {
        JSONValue(fields: Dictionary(uniqueKeysWithValues: members).compactMapValues { $0 })
    }

    /// Null if there is no such member.
    subscript(field name: String) -> JSONValue { self[name] ?? .null }

    // Only the node declares its documents. Commands read members by name, and treat a missing one as null.
    subscript(text name: String) -> String? { if case .string(let text)? = self[name] { text } else { nil } }
    subscript(number name: String) -> Int64? { if case .integer(let number)? = self[name] { number } else { nil } }
    subscript(flag name: String) -> Bool { self[name] == .boolean(true) }
    subscript(list name: String) -> [JSONValue] { self[name]?.elements ?? [] }
    subscript(texts name: String) -> [String] { self[list: name].map(\.cell) }
    subscript(cell name: String) -> String { self[name].cell }

    func without(_ names: [String]) -> JSONValue { names.reduce(self) { $0.setting($1, to: nil) } }

    /// Empty unless it is an array.
    var elements: [JSONValue] { if case .array(let elements) = self { elements } else { [] } }

    /// Empty unless it is an object.
    var fields: [String: JSONValue] {
        guard case .object(let members) = self else { return [:] }
        return Dictionary(members.map { ($0.name, $0.value) }) { first, _ in first }
    }

    /// The object with one member replaced, or removed if the value is nil. Anything else becomes an object with that member.
    func setting(_ name: String, to value: JSONValue?) -> JSONValue {
        var fields = fields
        fields[name] = value
        return JSONValue(fields: fields)
    }

    /// The object with the member at a path replaced.
    func setting(_ path: ArraySlice<String>, to value: JSONValue) -> JSONValue {
        guard let name = path.first else { return value }
        return setting(name, to: self[field: name].setting(path.dropFirst(), to: value))
    }
}

extension JSONValue: Codable {
    package init(from decoder: any Decoder) throws {
        let value = try decoder.singleValueContainer()
        if value.decodeNil() {
            self = .null
        } else if let string = try? value.decode(String.self) {
            self = .string(string)
        } else if let boolean = try? value.decode(Bool.self) {
            self = .boolean(boolean)
        } else if let integer = try? value.decode(Int64.self) {
            self = .integer(integer)
        } else if let decimal = try? value.decode(Double.self) {
            self = .decimal(decimal)
        } else if let elements = try? value.decode([JSONValue].self) {
            self = .array(elements)
        } else {
            self = JSONValue(fields: try value.decode([String: JSONValue].self))
        }
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .null: try container.encodeNil()
        case .boolean(let boolean): try container.encode(boolean)
        case .integer(let number): try container.encode(number)
        case .decimal(let number): try container.encode(number)
        case .string(let string): try container.encode(string)
        case .array(let elements): try container.encode(elements)
        case .object: try container.encode(fields)
        }
    }
}
