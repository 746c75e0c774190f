import Formats

/// A JSON object whose members keep their text. `JSONValue` would round the numbers in metadata.
struct ExactObject {
    let bytes: [UInt8]
    private let members: [(name: String, range: Range<Int>)]

    /// Room for metadata within an entry within a page.
    private static let depthMax = 64

    init(_ bytes: [UInt8]) throws {
        self.bytes = bytes
        members = try bytes.withUnsafeBytes { buffer in
            var (scanner, isFirst) = (JSONScanner(buffer, depthMax: Self.depthMax), true)
            var members: [(name: String, range: Range<Int>)] = []
            members.reserveCapacity(8)
            try scanner.beginObject()
            while let name = try scanner.nextName(&isFirst) { members.append((name.string, try scanner.valueRange())) }
            return members
        }
    }

    subscript(name: String) -> ArraySlice<UInt8>? { members.first { $0.name == name }.map { bytes[$0.range] } }

    /// Null if there is no such member.
    func value(_ name: String) throws -> JSONValue {
        try self[name]?.withUnsafeBytes { try JSONValue($0) } ?? .null
    }

    /// The elements of a member that is an array of objects.
    func objects(_ name: String) throws -> [ExactObject]? {
        try self[name]?.withUnsafeBytes { buffer in
            var (scanner, isFirst) = (JSONScanner(buffer, depthMax: Self.depthMax), true)
            var objects: [ExactObject] = []
            try scanner.beginArray()
            while try scanner.nextElement(&isFirst) { objects.append(try Self(Array(buffer[scanner.valueRange()]))) }
            return objects
        }
    }
}

extension JSONScanner {
    mutating func valueRange() throws -> Range<Int> {
        skipSpace()
        let start = offset
        try skipValue()
        return start..<offset
    }
}

extension JSONValue {
    var string: String? { if case .string(let text) = self { text } else { nil } }
}
