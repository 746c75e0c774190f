/// Finds the ends of a table's rows as its bytes arrive (RFC 4180). A cell in quotes may hold separators and line ends.
package struct RowCutter {
    /// The byte that ends a row.
    package let end: UInt8
    /// The bytes that may end a cell, to be narrowed once the header has shown which one does.
    package var separators = Cells.separators
    package private(set) var isInQuotes = false
    /// At the beginning of a cell. Only there a quote opens a quoted text; elsewhere it is a character: `5" pipe`.
    private var isAtCell = true

    package init(end: UInt8) { self.end = end }

    /// The end of the current row; nil if it hasn't arrived.
    package mutating func end(in bytes: UnsafeRawBufferPointer) -> Int? {
        let first = bytes.count(before: Unicode.Scalar(end))
        if !isInQuotes, first < bytes.count, !bytes.part(0..<first).has("\"") {
            isAtCell = true
            return first
        }
        for (index, byte) in bytes.enumerated() {
            if isInQuotes {
                // A quote inside the text is doubled, which closes and reopens it.
                if byte == UInt8(ascii: "\"") { (isInQuotes, isAtCell) = (false, true) }
                continue
            }
            if byte == end {
                isAtCell = true
                return index
            }
            if byte == UInt8(ascii: "\""), isAtCell {
                isInQuotes = true
            } else {
                isAtCell = byte == UInt8(ascii: " ") ? isAtCell : separators.contains(byte)
            }
        }
        return nil
    }
}

/// A row's cells, without their quotes.
package enum Cells {
    /// The separators that programs use when they save a table, mostly by the settings of the country.
    package static let separators = Array(",;\t|".utf8)

    package static func forEach(in row: UnsafeRawBufferPointer, separator: UInt8, _ body: (String) -> Void) {
        let hasQuotes = row.has("\"")
        var start = 0
        while start <= row.count {
            let rest = row.part(from: start)
            let plain = rest.part(0..<rest.count(before: Unicode.Scalar(separator)))
            let quoted = hasQuotes ? quotedCell(in: rest, separator: separator) : nil
            body(quoted?.text ?? trimmed(plain))
            start += (quoted?.end ?? plain.count) + 1
        }
    }

    /// The first cell, if it begins with a quote.
    private static func quotedCell(in row: UnsafeRawBufferPointer, separator: UInt8) -> (text: String, end: Int)? {
        let quote = UInt8(ascii: "\"")
        guard let opening = row.firstIndex(where: { $0 != UInt8(ascii: " ") }), row[opening] == quote else {
            return nil
        }
        var (text, index) = ([UInt8](), opening + 1)
        while true {
            let closing = index + row.part(from: index).count(before: "\"")
            text += row.part(index..<closing)
            index = min(closing + 1, row.count)
            guard index < row.count, row[index] == quote else { break }
            text.append(quote)
            index += 1
        }
        let end = index + row.part(from: index).count(before: Unicode.Scalar(separator))
        // The quotes were part of the text: `"Ace" de la Cruz`.
        if row[index..<end].contains(where: { $0 > 0x20 }) { return (trimmed(row.part(0..<end)), end) }
        return (String(decoding: text, as: UTF8.self), end)
    }

    /// Removes the spaces around a text without quotes.
    private static func trimmed(_ text: UnsafeRawBufferPointer) -> String {
        var (start, end) = (0, text.count)
        while end > 0, text[end - 1] <= 0x20 { end -= 1 }
        // 0x1A escapes a byte of a member that isn't UTF-8.
        while start < end, text[start] <= 0x20, text[start] != 0x1A { start += 1 }
        return String(decoding: text.part(start..<end), as: UTF8.self)
    }
}
