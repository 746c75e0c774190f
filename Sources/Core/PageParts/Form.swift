import Leaderboards

/// The fields of a query or of a form (application/x-www-form-urlencoded).
package struct Form: Sendable {
    /// The first value of each name. Pages look up hundreds of names in a form that may have 30,000 fields.
    private var fields: [String: String] = [:]

    package init() {}

    package init(_ text: some StringProtocol) {
        for part in Array(String(text).utf8).split(separator: UInt8(ascii: "&")) {
            let pair = part.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
            let name = Self.decoded(bytes: pair[0])
            if fields[name] == nil { fields[name] = pair.count > 1 ? Self.decoded(bytes: pair[1]) : "" }
        }
    }

    /// The first field of a name. Nil if it is missing or empty.
    package subscript(name: String) -> String? {
        fields[name].flatMap { $0.isEmpty ? nil : $0 }
    }

    /// The same without white space at its ends. Nil if nothing else is in it.
    package func trimmed(_ name: String) -> String? {
        guard let text = self[name], let last = text.lastIndex(where: { !$0.isWhitespace }) else { return nil }
        return String(text[...last].drop(while: \.isWhitespace))
    }

    /// Whether the name occurs, even without a value.
    package func has(_ name: String) -> Bool { fields[name] != nil }

    package func integer(_ name: String, in range: ClosedRange<Int>) -> Int? {
        ClientNumber.integer(self[name], in: range)
    }

    package static func decoded(_ text: some StringProtocol) -> String { decoded(bytes: ArraySlice(text.utf8)) }

    private static func decoded(bytes: ArraySlice<UInt8>) -> String {
        var decoded: [UInt8] = []
        decoded.reserveCapacity(bytes.count)
        var index = bytes.startIndex
        while index < bytes.endIndex {
            if bytes[index] == UInt8(ascii: "%"), index + 2 < bytes.endIndex,
                let byte = UInt8(String(decoding: bytes[index + 1...index + 2], as: UTF8.self), radix: 16)
            {
                decoded.append(byte)
                index += 3
            } else {
                decoded.append(bytes[index] == UInt8(ascii: "+") ? UInt8(ascii: " ") : bytes[index])
                index += 1
            }
        }
        return String(decoding: decoded, as: UTF8.self)
    }

    /// A text as a part of a path or a query.
    package static func encoded(_ text: String) -> String { text.percentEncoded(keeping: ".") }
}
