/// A cell of a table in CSV (RFC 4180), for spreadsheets.
package enum TableCell {
    /// A text that somebody else has chosen. A spreadsheet would compute one that looks like a formula, unless an
    /// apostrophe is in front of it.
    package static func text(_ text: String) -> String { quoted(needsApostrophe(text) ? "'" + text : text) }

    /// Takes that apostrophe away.
    package static func original(_ cell: String) -> String {
        cell.utf8.first == UInt8(ascii: "'") && needsApostrophe(cell) ? String(cell.dropFirst()) : cell
    }

    /// Also a formula that has some already, so that `original` gives each text back.
    private static func needsApostrophe(_ text: String) -> Bool {
        guard let byte = text.utf8.first(where: { $0 != UInt8(ascii: "'") }) else { return false }
        guard byte == 0xEF else { return "=+-@\t\r".utf8.contains(byte) }
        // East Asian spreadsheets also start a formula at the full-width forms.
        return text.unicodeScalars.first { $0 != "'" }.map("＝＋－＠".unicodeScalars.contains) ?? false
    }

    private static func isSpecial(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "\"", ",", ";", "\t", "\n", "\r": true
        default: false
        }
    }

    package static func quoted(_ text: String) -> String {
        // In many countries a spreadsheet begins a new cell, and so a formula, after a semicolon.
        let needsQuotes = text.utf8.contains(where: isSpecial) || text.first == " " || text.last == " "
        guard needsQuotes else { return text }
        let doubled = String(decoding: text.utf8.flatMap { $0 == 0x22 ? [$0, $0] : [$0] }, as: UTF8.self)
        return "\"\(doubled)\""
    }
}
