/// Finds code, emphasis, links and pictures in the text of a block.
struct InlineParser {
    private(set) var problems: [String] = []
    private let text: [Unicode.Scalar]

    init(_ text: some StringProtocol) { self.text = Array(text.unicodeScalars) }

    mutating func parse() -> [MarkdownInline] { parse(text[...]) }

    private mutating func parse(_ text: ArraySlice<Unicode.Scalar>) -> [MarkdownInline] {
        var inlines: [MarkdownInline] = []
        var plain = String.UnicodeScalarView()
        var rest = text
        while let scalar = rest.first {
            if let (inline, end) = special(scalar, in: rest) {
                if !plain.isEmpty { inlines.append(.text(String(plain))) }
                plain = String.UnicodeScalarView()
                inlines.append(inline)
                rest = rest[end...]
            } else if scalar == "\\", let next = rest.dropFirst().first, isPunctuation(next) {
                plain.append(next)
                rest.removeFirst(2)
            } else {
                if let problem = unknown(scalar, in: rest, after: plain.last) { problems.append(problem) }
                // As a whole: half a run of ` or * must not begin anything.
                let count = scalar == "`" || scalar == "*" ? rest.prefix { $0 == scalar }.count : 1
                plain.append(contentsOf: rest.prefix(count))
                rest.removeFirst(count)
            }
        }
        if !plain.isEmpty { inlines.append(.text(String(plain))) }
        return inlines
    }

    /// The markup that begins here, and its end; nil for an ordinary character.
    private mutating func special(
        _ scalar: Unicode.Scalar, in rest: ArraySlice<Unicode.Scalar>
    ) -> (MarkdownInline, end: Int)? {
        switch scalar {
        case "`": return code(rest)
        case "*": return emphasis(rest)
        case "[":
            guard let link = link(rest) else { return nil }
            return (.link(target: link.target, parse(rest[link.text])), link.end)
        case "!":
            guard let image = link(rest.dropFirst()) else { return nil }
            let description = parse(rest[image.text]).map(\.plainText).joined()
            return (.image(target: image.target, description: description), image.end)
        default: return nil
        }
    }

    private func code(_ rest: ArraySlice<Unicode.Scalar>) -> (MarkdownInline, end: Int)? {
        guard let range = codeRange(rest) else { return nil }
        var content = rest[range.content].map { $0 == "\n" ? " " : $0 }[...]
        // One space on both sides is for code that begins or ends with a `.
        if content.count > 2, content.first == " ", content.last == " " { content = content.dropFirst().dropLast() }
        return (.code(String(String.UnicodeScalarView(content))), range.end)
    }

    /// From a run of ` to the next that is as long.
    private func codeRange(_ rest: ArraySlice<Unicode.Scalar>) -> (content: Range<Int>, end: Int)? {
        let count = rest.prefix { $0 == "`" }.count
        let start = rest.startIndex + count
        var index = start
        while let mark = rest[index...].firstIndex(of: "`") {
            let end = rest[mark...].firstIndex { $0 != "`" } ?? rest.endIndex
            if end - mark == count { return (start..<mark, end) }
            index = end
        }
        return nil
    }

    private mutating func emphasis(_ rest: ArraySlice<Unicode.Scalar>) -> (MarkdownInline, end: Int)? {
        let count = rest.prefix { $0 == "*" }.count
        let start = rest.startIndex + count
        guard count <= 2, start < rest.endIndex, !isSpace(rest[start]) else { return nil }
        var index = start
        while index < rest.endIndex {
            switch rest[index] {
            case "\\": index += 2
            case "`": index = codeRange(rest[index...])?.end ?? index + 1
            case "*":
                let end = rest[index...].firstIndex { $0 != "*" } ?? rest.endIndex
                // Three close both kinds; the inner one's are the first.
                if end - index == count || end - index == 3, !isSpace(rest[index - 1]) {
                    let close = end - count
                    let content = parse(rest[start..<close])
                    return (count == 1 ? .emphasis(content) : .strong(content), end)
                }
                index = end
            default: index += 1
            }
        }
        return nil
    }

    /// `[text](target)`.
    private func link(_ rest: ArraySlice<Unicode.Scalar>) -> (text: Range<Int>, target: String, end: Int)? {
        guard rest.first == "[", let close = closingBracket(rest), close + 1 < rest.endIndex, rest[close + 1] == "(",
            let end = rest[close...].firstIndex(of: ")")
        else { return nil }
        let target = rest[(close + 2)..<end]
        guard !target.isEmpty, !target.contains(where: isSpace) else { return nil }
        return (rest.startIndex + 1..<close, String(String.UnicodeScalarView(target)), end + 1)
    }

    private func closingBracket(_ rest: ArraySlice<Unicode.Scalar>) -> Int? {
        var depth = 0
        var index = rest.startIndex
        while index < rest.endIndex {
            switch rest[index] {
            case "\\": index += 1
            case "`": index = (codeRange(rest[index...])?.end ?? index + 1) - 1
            case "[": depth += 1
            case "]":
                depth -= 1
                if depth == 0 { return index }
            default: break
            }
            index += 1
        }
        return nil
    }

    /// Markup that GitHub interprets and this parser doesn't.
    private func unknown(
        _ scalar: Unicode.Scalar, in rest: ArraySlice<Unicode.Scalar>, after last: Unicode.Scalar?
    ) -> String? {
        let next = rest.dropFirst().first
        switch scalar {
        case "`": return "code without an end"
        case "<" where next.map { isWord($0) || $0 == "/" || $0 == "!" } ?? false: return "HTML, or an address in < >"
        case "&":
            let name = rest.dropFirst().prefix { isWord($0) || $0 == "#" }
            return !name.isEmpty && rest[name.endIndex...].first == ";" ? "a named character" : nil
        case "_" where !(last.map(isWord) ?? false) && next.map { !isSpace($0) } ?? false:
            let close = rest.dropFirst().firstIndex(of: "_")
            return close.map { !(rest[($0 + 1)...].first.map(isWord) ?? false) } ?? false
                ? "emphasis is written with *" : nil
        case "[":
            guard let close = closingBracket(rest), let next = rest[(close + 1)...].first else { return nil }
            return next == "(" || next == "[" || next == ":" && rest.startIndex == 0
                ? "links have the form [text](target)" : nil
        case " " where next == "\n": return "a space at the end of a line"
        case "\\" where next == "\n": return "a line break"
        case "h" where !(last.map(isWord) ?? false):
            let isAddress = ["http://", "https://"].contains { scheme in
                rest.starts(with: scheme.unicodeScalars) && rest.dropFirst(scheme.count).first.map(isWord) ?? false
            }
            return isAddress ? "an address outside of code and links" : nil
        default: return nil
        }
    }

    private func isSpace(_ scalar: Unicode.Scalar) -> Bool { scalar == " " || scalar == "\n" }

    private func isWord(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.isAlphabetic || ("0"..."9").contains(scalar) || scalar == "_"
    }

    private func isPunctuation(_ scalar: Unicode.Scalar) -> Bool {
        scalar.isASCII && scalar.value > 0x20 && scalar.value != 0x7F && (scalar == "_" || !isWord(scalar))
    }
}
