/// A line of the source, or what is left of it within a quote or a list.
struct SourceLine {
    var number: Int
    var text: Substring

    var isBlank: Bool { text.allSatisfy { $0 == " " } }
    var indentation: Int { text.prefix { $0 == " " }.count }
    var content: Substring { text.drop { $0 == " " } }

    /// The line without up to `count` leading spaces.
    func outdented(by count: Int) -> SourceLine {
        SourceLine(number: number, text: text.dropFirst(min(count, indentation)))
    }
}

/// Cuts lines into blocks. The content of a quote or a list item goes through a parser of its own.
struct BlockParser {
    private var lines: ArraySlice<SourceLine>
    private(set) var problems: [MarkdownPage.Problem] = []

    init(_ lines: [SourceLine]) { self.lines = lines[...] }

    mutating func parse() -> [MarkdownBlock] {
        var blocks: [MarkdownBlock] = []
        while let line = lines.first {
            if line.isBlank { lines.removeFirst() } else { blocks.append(next(line)) }
        }
        return blocks
    }

    private mutating func next(_ line: SourceLine) -> MarkdownBlock {
        if line.indentation >= 4 { return indentedCode() }
        if let block = heading(line) { return block }
        if line.content.hasPrefix("```") { return code(line) }
        if line.content.hasPrefix(">") { return quote() }
        if let marker = ListMarker(line) { return list(marker) }
        if line.content.hasPrefix("|") { return table(line) }
        return paragraph(line)
    }

    private mutating func report(_ line: SourceLine, _ text: String) {
        problems.append(MarkdownPage.Problem(line: line.number, text: text))
    }

    private mutating func inlines(_ text: some StringProtocol, _ line: SourceLine) -> [MarkdownInline] {
        var parser = InlineParser(text)
        defer { for problem in parser.problems { report(line, problem) } }
        return parser.parse()
    }

    /// Parses these lines with a separate parser.
    private mutating func blocks(in lines: [SourceLine]) -> [MarkdownBlock] {
        var parser = BlockParser(lines)
        defer { problems += parser.problems }
        return parser.parse()
    }

    // MARK: Blocks of one kind of line

    private mutating func heading(_ line: SourceLine) -> MarkdownBlock? {
        let marks = line.content.prefix { $0 == "#" }.count
        guard (1...6).contains(marks), line.content.dropFirst(marks).first == " " else { return nil }
        lines.removeFirst()
        var text = line.content.dropFirst(marks).drop { $0 == " " }
        while text.last == " " { text.removeLast() }
        return .heading(level: marks, inlines(text, line))
    }

    private mutating func code(_ first: SourceLine) -> MarkdownBlock {
        lines.removeFirst()
        let end = lines.firstIndex { $0.content.hasPrefix("```") }
        if end == nil { report(first, "the code has no end") }
        if first.content == "```mermaid" { report(first, "a picture is a file of its own") }
        let text = lines[..<(end ?? lines.endIndex)].map { $0.outdented(by: first.indentation).text + "\n" }.joined()
        lines = lines[(end.map { $0 + 1 } ?? lines.endIndex)...]
        return .code(language: String(first.content.dropFirst(3)), text)
    }

    private mutating func indentedCode() -> MarkdownBlock {
        var code = Array(lines.prefix { $0.isBlank || $0.indentation >= 4 })
        lines.removeFirst(code.count)
        while code.last!.isBlank { code.removeLast() }
        return .code(language: "", code.map { $0.outdented(by: 4).text + "\n" }.joined())
    }

    private mutating func quote() -> MarkdownBlock {
        var quoted: [SourceLine] = []
        while let line = lines.first, line.content.hasPrefix(">") {
            lines.removeFirst()
            let text = line.content.dropFirst()
            quoted.append(SourceLine(number: line.number, text: text.first == " " ? text.dropFirst() : text))
        }
        if let line = lines.first, !line.isBlank { report(line, "an empty line ends a quote") }
        return .quote(blocks(in: quoted))
    }

    private mutating func paragraph(_ first: SourceLine) -> MarkdownBlock {
        var text = ""
        repeat {
            let line = lines.removeFirst()
            if !text.isEmpty { text += "\n" }
            text += line.content
            if let next = lines.first, isUnderline(next) { report(next, "headings begin with #; there are no rules") }
        } while lines.first.map { !endsParagraph($0) } ?? false
        return .paragraph(inlines(text, first))
    }

    /// A number at the start of a wrapped line doesn't begin a list, unless it is 1.
    private func endsParagraph(_ line: SourceLine) -> Bool {
        if line.isBlank || line.content.hasPrefix("```") || line.content.hasPrefix(">") || line.content.hasPrefix("|") {
            return true
        }
        if line.content.hasPrefix("#") { return line.content.drop { $0 == "#" }.first == " " }
        return ListMarker(line).map { $0.number == nil || $0.number == 1 } ?? false
    }

    private func isUnderline(_ line: SourceLine) -> Bool {
        line.content.count >= 2 && (line.content.allSatisfy { $0 == "-" } || line.content.allSatisfy { $0 == "=" })
    }
}

// MARK: - Lists

/// The bullet or number of a list item.
private struct ListMarker {
    /// Nil for a bullet.
    var number: Int?
    /// Where the item's text begins in its line, and so how far what belongs to it is indented.
    var width: Int

    init?(_ line: SourceLine) {
        let digits = line.content.prefix { $0.isASCII && $0.isNumber }
        let rest = line.content.dropFirst(digits.count)
        if digits.isEmpty {
            guard rest.hasPrefix("- ") else { return nil }
        } else {
            guard rest.hasPrefix(". "), let number = Int(digits) else { return nil }
            self.number = number
        }
        width = line.indentation + digits.count + 1 + rest.dropFirst().prefix { $0 == " " }.count
    }
}

extension BlockParser {
    private mutating func list(_ first: ListMarker) -> MarkdownBlock {
        var items: [[SourceLine]] = []
        var isTight = true
        let indentation = lines.first!.indentation
        while let line = lines.first, let marker = ListMarker(line), (marker.number == nil) == (first.number == nil),
            line.indentation < indentation + 2
        {
            var item = [SourceLine(number: line.number, text: line.text.dropFirst(marker.width))]
            lines.removeFirst()
            while let line = lines.first, belongs(line, to: item, indentation: marker.width) {
                item.append(line.outdented(by: marker.width))
                lines.removeFirst()
            }
            let blankCount = item.reversed().prefix { $0.isBlank }.count
            item.removeLast(blankCount)
            items.append(item)
            if item.contains(where: \.isBlank) { isTight = false }
            if blankCount > 0, let line = lines.first, ListMarker(line) != nil { isTight = false }
        }
        return .list(start: first.number, isTight: isTight, items: items.map { blocks(in: $0) })
    }

    /// Indented lines do, empty ones too if such a line follows, and the rest of a paragraph that was wrapped without indentation.
    private func belongs(_ line: SourceLine, to item: [SourceLine], indentation: Int) -> Bool {
        if line.isBlank || line.indentation >= indentation { return true }
        return !item.last!.isBlank && !endsParagraph(line) && ListMarker(line) == nil
    }
}

// MARK: - Tables

extension BlockParser {
    private mutating func table(_ first: SourceLine) -> MarkdownBlock {
        let header = cells(of: first)
        guard let second = lines.dropFirst().first, let alignments = alignments(in: second) else {
            report(first, "a table has a line of --- below its header")
            lines.removeFirst()
            return .paragraph([.text(String(first.text))])
        }
        lines.removeFirst(2)
        if alignments.count != header.count { report(second, "the table's header has \(header.count) cells") }
        var rows: [[[MarkdownInline]]] = []
        while let line = lines.first, line.content.hasPrefix("|") {
            lines.removeFirst()
            let row = cells(of: line)
            if row.count != header.count { report(line, "a row of \(row.count) cells in a table of \(header.count)") }
            rows.append(row.map { inlines($0, line) })
        }
        if let line = lines.first, !line.isBlank { report(line, "an empty line ends a table") }
        return .table(header: header.map { inlines($0, first) }, alignments: alignments, rows: rows)
    }

    /// The texts between bars. One behind a backslash is a part of the text, in code too.
    private func cells(of line: SourceLine) -> [String] {
        var cells: [String] = []
        var cell = ""
        var isEscaped = false
        for character in line.content.dropFirst() {
            if character == "|", !isEscaped {
                cells.append(cell)
                cell = ""
            } else {
                if character == "|" { cell.removeLast() }
                cell.append(character)
            }
            isEscaped = character == "\\" && !isEscaped
        }
        if cell.contains(where: { $0 != " " }) { cells.append(cell) }
        return cells.map { cell in
            var text = cell.drop { $0 == " " }
            while text.last == " " { text.removeLast() }
            return String(text)
        }
    }

    private func alignments(in line: SourceLine) -> [MarkdownBlock.Alignment]? {
        let cells = cells(of: line)
        guard line.content.hasPrefix("|"), !cells.isEmpty else { return nil }
        var alignments: [MarkdownBlock.Alignment] = []
        for cell in cells {
            let dashes = cell.drop { $0 == ":" }.prefix { $0 == "-" }.count
            guard dashes > 0, cell.allSatisfy({ $0 == "-" || $0 == ":" }) else { return nil }
            switch (cell.first == ":", cell.last == ":") {
            case (true, true): alignments.append(.center)
            case (true, false): alignments.append(.left)
            case (false, true): alignments.append(.right)
            case (false, false): alignments.append(.natural)
            }
        }
        return alignments
    }
}
