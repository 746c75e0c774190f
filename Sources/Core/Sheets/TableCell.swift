/// A cell of a table in CSV (RFC 4180), for spreadsheets.
package enum TableCell {
    /// A text that somebody else has chosen. A spreadsheet would compute one that looks like a formula, unless an
    /// apostrophe is in front of it.
    package static func text(_ text: String) -> String {
        guard let first = text.utf8.first, "=+-@\t\r".utf8.contains(first) else { return quoted(text) }
        return quoted("'" + text)
    }

    package static func quoted(_ text: String) -> String {
        let needsQuotes = text.utf8.contains { [0x22, 0x2C, 0x0A, 0x0D].contains($0) }
        return needsQuotes ? "\"\(text.replacing("\"", with: "\"\""))\"" : text
    }
}
