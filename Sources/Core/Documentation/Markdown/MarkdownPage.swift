/// A page of Markdown, taken apart.
///
/// Only what Laurel's own documents use is known: headings, paragraphs, lists, tables, fenced code, quotes, and within
/// a line code, emphasis, links and pictures, each read as GitHub reads it. Everything else is listed in `problems` and
/// shown as it was written; a test checks that the documents have none. So it isn't a general parser, but it is safe:
/// unknown markup comes out as text.
package struct MarkdownPage: Hashable, Sendable {
    package let blocks: [MarkdownBlock]
    package let problems: [Problem]

    /// Markup that GitHub would show differently.
    package struct Problem: Hashable, Sendable {
        /// From 1: where the block begins.
        package var line: Int
        package var text: String
    }

    package init(_ source: String) {
        let lines = source.split(separator: "\n", omittingEmptySubsequences: false)
        var parser = BlockParser(lines.enumerated().map { SourceLine(number: $0.offset + 1, text: $0.element) })
        blocks = parser.parse()
        problems = parser.problems
    }

    /// The text of the first heading.
    package var title: String? { headings.first?.text }

    /// In their order, with the anchors that links lead to.
    package var headings: [Heading] {
        var anchors = Anchors()
        return blocks.compactMap { block in
            guard case .heading(let level, let content) = block else { return nil }
            let text = content.map(\.plainText).joined()
            return Heading(level: level, text: text, anchor: anchors.next(for: text))
        }
    }

    package struct Heading: Hashable, Sendable {
        package var level: Int
        package var text: String
        package var anchor: String
    }
}

package enum MarkdownBlock: Hashable, Sendable {
    case heading(level: Int, [MarkdownInline])
    case paragraph([MarkdownInline])
    case code(language: String, String)
    case quote([MarkdownBlock])
    /// `start` is nil for a list with bullets. In a tight one, items have no space between them.
    case list(start: Int?, isTight: Bool, items: [[MarkdownBlock]])
    case table(header: [[MarkdownInline]], alignments: [Alignment], rows: [[[MarkdownInline]]])

    package enum Alignment: Hashable, Sendable { case natural, left, center, right }

    /// The text without markup.
    var plainText: String {
        switch self {
        case .heading(_, let content), .paragraph(let content): content.map(\.plainText).joined()
        case .code(_, let text): text
        case .quote(let blocks): blocks.map(\.plainText).joined(separator: " ")
        case .list(_, _, let items): items.joined().map(\.plainText).joined(separator: " ")
        case .table(_, _, let rows): rows.joined().map { $0.map(\.plainText).joined() }.joined(separator: " · ")
        }
    }
}

package indirect enum MarkdownInline: Hashable, Sendable {
    case text(String)
    case code(String)
    case emphasis([MarkdownInline])
    case strong([MarkdownInline])
    case link(target: String, [MarkdownInline])
    case image(target: String, description: String)

    /// Without what makes it look special.
    package var plainText: String {
        switch self {
        case .text(let text), .code(let text): text
        case .emphasis(let content), .strong(let content), .link(_, let content): content.map(\.plainText).joined()
        case .image(_, let description): description
        }
    }
}

/// Names headings as GitHub does: lower case, a hyphen for each space, punctuation dropped, a number behind what was there before.
struct Anchors {
    private var taken: Set<String> = []

    mutating func next(for heading: String) -> String {
        let plain = String(
            String.UnicodeScalarView(
                heading.lowercased().unicodeScalars.compactMap { scalar in
                    if scalar == " " { return "-" }
                    let isKept =
                        scalar == "-" || scalar == "_" || scalar.properties.isAlphabetic
                        || scalar.properties.numericType != nil
                    return isKept ? scalar : nil
                }))
        var anchor = plain
        var count = 0
        while !taken.insert(anchor).inserted {
            count += 1
            anchor = "\(plain)-\(count)"
        }
        return anchor
    }
}
