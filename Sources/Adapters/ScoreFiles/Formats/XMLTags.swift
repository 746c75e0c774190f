/// The tags of the XML that spreadsheets write, which has no DTD. Foundation's parser would bring libxml2 and a second ICU into
/// the package.
struct XMLTags: Sequence, IteratorProtocol {
    struct Tag {
        /// Without the prefix of its namespace.
        let name: String
        let opens: Bool
        let closes: Bool
        fileprivate var attributes: [(name: ArraySlice<UInt8>, value: ArraySlice<UInt8>)]
        fileprivate var before: ArraySlice<UInt8>

        subscript(attribute: String) -> String? {
            attributes.first { $0.name.elementsEqual(attribute.utf8) }.map { unescaped($0.value) }
        }

        /// The text since the last tag.
        var text: String { unescaped(before) }
    }

    private static let attributeCountMax = 100

    private var rest: ArraySlice<UInt8>

    init(_ bytes: [UInt8]?) { rest = (bytes ?? [])[...] }

    mutating func next() -> Tag? {
        let before = take { $0 != UInt8(ascii: "<") }
        guard rest.popFirst() != nil else { return nil }
        let isEnd = !take { $0 == UInt8(ascii: "/") }.isEmpty
        let name = String(decoding: word(), as: UTF8.self)
        var attributes: [(name: ArraySlice<UInt8>, value: ArraySlice<UInt8>)] = []
        var (attribute, isEmpty) = (ArraySlice<UInt8>(), false)
        while let byte = rest.popFirst(), byte != UInt8(ascii: ">") {
            isEmpty = byte == UInt8(ascii: "/")
            if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
                let value = take { $0 != byte }
                if attributes.count < Self.attributeCountMax { attributes.append((attribute, value)) }
                rest = rest.dropFirst()
            } else if case let next = word(), !next.isEmpty {
                attribute = next
            }
        }
        return Tag(name: name, opens: !isEnd, closes: isEnd || isEmpty, attributes: attributes, before: before)
    }

    private mutating func word() -> ArraySlice<UInt8> {
        let word = take {
            $0 > UInt8(ascii: "'") && $0 != UInt8(ascii: "/") && $0 != UInt8(ascii: "=") && $0 != UInt8(ascii: ">")
        }
        return word.lastIndex(of: UInt8(ascii: ":")).map { word[($0 + 1)...] } ?? word
    }

    private mutating func take(while holds: (UInt8) -> Bool) -> ArraySlice<UInt8> {
        let part = rest.prefix(while: holds)
        rest = rest[part.endIndex...]
        return part
    }
}

/// Replaces XML's references, and the `_x000A_` of spreadsheets.
private func unescaped(_ bytes: ArraySlice<UInt8>) -> String {
    let text = String(decoding: bytes, as: UTF8.self)
    guard bytes.contains(UInt8(ascii: "&")) || bytes.firstRange(of: "_x".utf8) != nil else { return text }
    return text.replacing(/&#(\d+);|&#x(\w+);|_x([0-9A-F]{4})_|&(\w+);/.matchingSemantics(.unicodeScalar)) {
        match -> String in
        let number = match.1.flatMap { UInt32($0) } ?? (match.2 ?? match.3).flatMap { UInt32($0, radix: 16) }
        return number.flatMap { Unicode.Scalar($0) }.map { String($0) } ?? entities[match.4 ?? ""] ?? String(match.0)
    }
}

private let entities: [Substring: String] = ["amp": "&", "lt": "<", "gt": ">", "quot": "\"", "apos": "'"]
