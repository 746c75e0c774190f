/// A JSON value as a tree, for documents that are small or rare: definitions, settings, the answers of the admin API.
package enum JSONValue: Hashable, Sendable {
    case null
    case boolean(Bool)
    /// A number that has no fraction and fits, however it was written: `10`, `10.0`, `1e1`.
    case integer(Int64)
    /// Any other number. Written with its fraction even if that is 0, so that a field always looks the same: `12.0`.
    case decimal(Double)
    case string(String)
    case array([JSONValue])
    /// Members in the order in which they were written.
    case object([Member])

    package struct Member: Hashable, Sendable {
        package var name: String
        package var value: JSONValue

        package init(_ name: String, _ value: JSONValue) {
            self.name = name
            self.value = value
        }
    }

    package var kind: JSONKind {
        switch self {
        case .null: .null
        case .boolean: .boolean
        case .integer, .decimal: .number
        case .string: .string
        case .array: .array
        case .object: .object
        }
    }

    /// The member of this name; nil if there is none, or if this isn't an object.
    package subscript(name: String) -> JSONValue? {
        guard case .object(let members) = self else { return nil }
        return members.first { $0.name == name }?.value
    }
}

// Short forms for writing documents.
extension JSONValue {
    package static func integer(_ number: Int) -> JSONValue { .integer(Int64(number)) }
    package static func optional(_ text: String?) -> JSONValue { text.map(JSONValue.string) ?? .null }
    package static func optional(_ number: Int64?) -> JSONValue { number.map(JSONValue.integer) ?? .null }
    package static func strings(_ texts: [String]) -> JSONValue { .array(texts.map(JSONValue.string)) }
}

extension JSONValue: ExpressibleByDictionaryLiteral {
    package init(dictionaryLiteral elements: (String, JSONValue)...) {
        self = .object(elements.map { Member($0.0, $0.1) })
    }
}

extension JSONValue: CustomStringConvertible {
    /// The text, without white space.
    package var description: String {
        var writer = JSONWriter()
        writer.value(self)
        return writer.text
    }
}

extension JSONValue {
    /// Applies a merge patch (RFC 7396): members replace those of the same name, null removes them.
    package func merged(with patch: JSONValue) -> JSONValue {
        guard case .object(let changes) = patch else { return patch }
        var members: [Member?] = []
        if case .object(let own) = self { members = own }
        // A patch may have 100,000 members, so searching for each would take minutes.
        var places: [String: Int] = [:]
        for case (let index, let member?) in members.enumerated().reversed() { places[member.name] = index }
        for change in changes {
            if change.value == .null {
                if let index = places.removeValue(forKey: change.name) { members[index] = nil }
            } else if let index = places[change.name], let old = members[index] {
                members[index] = Member(old.name, old.value.merged(with: change.value))
            } else {
                places[change.name] = members.count
                members.append(Member(change.name, JSONValue.null.merged(with: change.value)))
            }
        }
        return .object(members.compactMap { $0 })
    }
}

extension JSONValue {
    /// Reads a whole text.
    ///
    /// - Parameter allowsRepeatedNames: keeps members of the same name, for callers that report all of them together.
    ///   Otherwise the first repetition is an error.
    package init(
        _ text: UnsafeRawBufferPointer, depthMax: Int = JSONScanner.depthMax, allowsRepeatedNames: Bool = false
    ) throws(JSONError) {
        var scanner = JSONScanner(text, depthMax: depthMax)
        self = try scanner.value(allowsRepeatedNames)
        try scanner.finish()
    }
}

extension JSONScanner {
    fileprivate mutating func value(_ allowsRepeatedNames: Bool) throws(JSONError) -> JSONValue {
        switch try kind() {
        case .object: return .object(try members(allowsRepeatedNames))
        case .array:
            var elements: [JSONValue] = []
            var isFirst = true
            try beginArray()
            while try nextElement(&isFirst) {
                do {
                    elements.append(try value(allowsRepeatedNames))
                } catch {
                    throw error.inField("[\(elements.count)]")
                }
            }
            return .array(elements)
        case .string: return .string(try whole(string()))
        case .number:
            switch try number() {
            case .integer(let integer): return .integer(integer)
            case .decimal(let decimal): return .decimal(decimal)
            }
        case .boolean:
            let value = bytes[offset] == UInt8(ascii: "t")
            try skipValue()
            return .boolean(value)
        case .null:
            try null()
            return .null
        }
    }

    private func whole(_ text: JSONString) throws(JSONError) -> String {
        if text.isCut { throw .halfCharacter() }
        return text.string
    }

    private mutating func members(_ allowsRepeatedNames: Bool) throws(JSONError) -> [JSONValue.Member] {
        var members: [JSONValue.Member] = []
        var names: Set<String> = []
        var isFirst = true
        try beginObject()
        while let name = try nextName(&isFirst).map(whole) {
            guard allowsRepeatedNames || names.insert(name).inserted else {
                throw JSONError(.duplicateField, at: name, "The field occurs twice.")
            }
            do {
                members.append(JSONValue.Member(name, try value(allowsRepeatedNames)))
            } catch {
                throw error.inField(name)
            }
        }
        return members
    }
}

extension JSONWriter {
    package mutating func value(_ value: JSONValue) {
        switch value {
        case .null: null()
        case .boolean(let boolean): self.boolean(boolean)
        case .integer(let integer): self.integer(integer)
        case .decimal(let decimal): self.decimal(decimal)
        case .string(let string): self.string(string)
        case .array(let elements): array(elements) { $0.value($1) }
        case .object(let members):
            object {
                for member in members {
                    $0.name(escaping: member.name)
                    $0.value(member.value)
                }
            }
        }
    }
}
