private let headers = Keywords(
    "set-cookie cookie location content- transfer-encoding host connection refresh access-control- authorization x- "
        + "content-length cache-control link")
private let levels = Keywords("error warn warning info debug trace fatal critical notice level= level: time= msg=")
private let breaks = ["\n", "\r", "\u{85}", "\u{2028}", "\u{2029}"]
private let controls = [0..<9, 11..<13, 14..<0x20, 0x7F..<0xA0].joined().map { String(Unicode.Scalar(UInt8($0))) }

extension Probe {
    static let lines = [
        Probe(.lineBreak, startingWith: breaks) { $0.lineBreakEnd($1) != nil },
        Probe(.headerInjection, startingWith: breaks) { $0.isHeaderInjection($1) },
        Probe(.logForgery, startingWith: breaks) { $0.isLogForgery($1) },
        Probe(.controlCharacter, startingWith: controls) { $0.isControlCharacter($1) },
    ]
}

extension TextScan {
    /// The end of a line break. Some log readers also break lines at NEL (U+0085), LINE SEPARATOR (U+2028) and
    /// PARAGRAPH SEPARATOR (U+2029).
    fileprivate func lineBreakEnd(_ index: Int) -> Int? {
        switch byte(index) {
        case 0x0A where index < bytes.count, 0x0D: index + 1
        case 0xC2 where byte(index + 1) == 0x85: index + 2
        case 0xE2 where byte(index + 1) == 0x80 && (byte(index + 2) == 0xA8 || byte(index + 2) == 0xA9): index + 3
        default: nil
        }
    }

    /// The place of the first text after one or more line breaks.
    private func lineStart(_ index: Int) -> Int? {
        guard let end = lineBreakEnd(index), lineBreakEnd(end) == nil else { return nil }
        return end
    }

    func isHeaderInjection(_ index: Int) -> Bool {
        guard let start = lineStart(index) else { return false }
        if has(Array("http/".utf8), start) { return true }
        guard headers.end(in: self, at: start) != nil else { return false }
        var end = start
        while byte(end).isWord || has("-", end), end < start + Self.lookahead { end += 1 }
        return has(":", end)
    }

    /// Matches a level, a date or a bracket at the start of a line.
    func isLogForgery(_ index: Int) -> Bool {
        guard let end = lineStart(index) else { return false }
        // A few blanks, but no line breaks: those are examined separately.
        let start = (end..<end + 8).first { !has(" ", $0) && !has("\t", $0) } ?? end
        if has("[", start) || has("{", start) && has("\"", start + 1) { return true }
        if levels.wordEnd(in: self, at: start) != nil { return true }
        return (start..<start + 4).allSatisfy { byte($0).isDigit } && has("-", start + 4)
            && byte(start + 5).isDigit
    }

    /// Matches C0, C1 and DEL, except for tabs and line breaks: terminals execute some of them, and C libraries end a
    /// text at NUL.
    func isControlCharacter(_ index: Int) -> Bool {
        let byte = byte(index)
        if byte < 0x20 { return byte != 0x09 && byte != 0x0A && byte != 0x0D }
        if byte == 0xC2 { return 0x80...0x9F ~= self.byte(index + 1) && self.byte(index + 1) != 0x85 }
        return byte == 0x7F
    }
}
