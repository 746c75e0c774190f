/// A piece of a page.
///
/// Whatever is put into it as text is escaped, so names and other texts of strangers stay text. It is escaped byte by
/// byte: a quotation mark with an accent behind it is one letter to Swift, but ends an attribute.
package struct HTML: Sendable, ExpressibleByStringInterpolation {
    package private(set) var text: String

    package init(stringLiteral literal: String) { text = literal }
    package init(stringInterpolation pieces: StringInterpolation) { text = pieces.text }

    /// Compares bytes, since splitting a whole page into characters is slow.
    package func hasElement(id: String) -> Bool {
        let (page, wanted) = (Array(text.utf8), Array("id=\"\(id)\"".utf8))
        return page.indices.contains { page[$0] == wanted[0] && page[$0...].starts(with: wanted) }
    }

    package static func escaped(_ words: String) -> String {
        guard words.utf8.contains(where: { entity(for: $0) != nil }) else { return words }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(words.utf8.count + 16)
        for byte in words.utf8 {
            if let entity = entity(for: byte) { bytes += entity.utf8 } else { bytes.append(byte) }
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    @inline(__always) private static func entity(for byte: UInt8) -> String? {
        switch byte {
        case UInt8(ascii: "<"): "&lt;"
        case UInt8(ascii: ">"): "&gt;"
        case UInt8(ascii: "&"): "&amp;"
        case UInt8(ascii: "\""): "&quot;"
        case UInt8(ascii: "'"): "&#39;"
        default: nil
        }
    }

    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var text = ""

        package init(literalCapacity: Int, interpolationCount: Int) {
            text.reserveCapacity(literalCapacity + 16 * interpolationCount)
        }

        package mutating func appendLiteral(_ literal: String) { text += literal }
        package mutating func appendInterpolation(_ words: String) { text += HTML.escaped(words) }
        package mutating func appendInterpolation(_ number: Int) { text += String(number) }
        package mutating func appendInterpolation(_ piece: HTML) { text += piece.text }
        package mutating func appendInterpolation(_ piece: HTML?) { text += piece?.text ?? "" }
        package mutating func appendInterpolation(_ pieces: [HTML]) { for piece in pieces { text += piece.text } }
    }
}
