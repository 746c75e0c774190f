import Leaderboards

/// Why a body was refused before its fields were looked at.
package enum BodyError: Error, Hashable {
    /// It isn't valid JSON in UTF-8.
    case malformed
    /// Fields of these paths occur more than once. Programs disagree about which one counts, so none does.
    case duplicates([String])
}

extension JSONValue {
    /// How deep arrays and objects may be nested. No request comes near it.
    package static let bodyDepthMax = 65

    /// Reads a whole body.
    ///
    /// Members are sorted by name, so that errors and answers have the same order however the client wrote them.
    package init(body: [UInt8]) throws(BodyError) {
        let value = body.withUnsafeBytes { bytes -> JSONValue? in
            // The RFC lets a reader refuse a byte order mark.
            if hasByteOrderMark(bytes) { return nil }
            return try? JSONValue(bytes, depthMax: Self.bodyDepthMax, allowsRepeatedNames: true)
        }
        guard let value else { throw .malformed }
        var duplicates = DuplicateFields()
        duplicates.find(in: value)
        guard duplicates.paths.isEmpty else { throw .duplicates(duplicates.paths) }
        self = value.sorted
    }

    /// The same value with the members of all objects sorted by name.
    private var sorted: JSONValue {
        switch self {
        case .array(let elements): .array(elements.map(\.sorted))
        case .object(let members):
            .object(members.map { Member($0.name, $0.value.sorted) }.sorted { $0.name < $1.name })
        default: self
        }
    }
}

/// Finds the fields that occur more than once in their object: those of inner objects first, then by name.
private struct DuplicateFields {
    /// Such as `player_tokens.keys[0].id`.
    private(set) var paths: [String] = []
    /// Further ones are left out: each may have a path as long as the body.
    static let countMax = 100
    /// Parts such as `.keys` and `[0]`.
    private var path: [String] = []

    mutating func find(in value: JSONValue) {
        switch value {
        case .array(let elements):
            for (index, element) in elements.enumerated() { find(in: element, at: "[\(index)]") }
        case .object(let members):
            for member in members { find(in: member.value, at: part(for: member.name)) }
            let names = members.map(\.name).sorted()
            var last: String?
            for (name, next) in zip(names, names.dropFirst()) where name == next && name != last {
                last = name
                if paths.count < Self.countMax { paths.append(path.joined() + part(for: name)) }
            }
        default: break
        }
    }

    private func part(for name: String) -> String { path.isEmpty ? name : ".\(name)" }

    private mutating func find(in value: JSONValue, at part: String) {
        path.append(part)
        find(in: value)
        path.removeLast()
    }
}
