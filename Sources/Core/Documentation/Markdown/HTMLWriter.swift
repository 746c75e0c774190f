extension MarkdownPage {
    /// The page's content as HTML, without any frame.
    ///
    /// - Parameters:
    ///   - address: the URL for the target of a link or an image; if nil, only its text is shown
    ///   - repositoryPath: where readers can find a link's target that has no URL
    package func html(
        address: @escaping (String) -> String?, repositoryPath: @escaping (String) -> String? = { _ in nil }
    ) -> String {
        var writer = HTMLWriter(address: address, repositoryPath: repositoryPath)
        writer.write(blocks)
        return writer.html
    }
}

/// Writes blocks one after the other. Everything in the source is text, and escaped.
private struct HTMLWriter {
    let address: (String) -> String?
    let repositoryPath: (String) -> String?
    var html = ""
    var anchors = Anchors()

    mutating func write(_ blocks: [MarkdownBlock]) {
        for block in blocks { write(block) }
    }

    private mutating func write(_ block: MarkdownBlock) {
        switch block {
        case .heading(let level, let content):
            let anchor = anchors.next(for: content.map(\.plainText).joined()).escapedForHTML
            html += "<h\(level) id=\"\(anchor)\">"
            write(content)
            html += " <a class=\"here\" href=\"#\(anchor)\" aria-label=\"Link to this section\">#</a></h\(level)>\n"
        case .paragraph(let content):
            write(content, in: "p")
            html += "\n"
        case .code(let language, let text):
            // Can be reached with the keyboard, to be moved sideways.
            html += "<pre tabindex=\"0\"><code\(language.isEmpty ? "" : " class=\"\(language.escapedForHTML)\"")>"
            html += text.escapedForHTML + "</code></pre>\n"
        case .quote(let blocks):
            html += "<blockquote>\n"
            write(blocks)
            html += "</blockquote>\n"
        case .list(let start, let isTight, let items): writeList(start, isTight, items)
        case .table(let header, let alignments, let rows):
            html += "<div class=\"table\" tabindex=\"0\"><table>\n<thead>"
            writeRow(header, alignments, "th")
            html += "</thead>\n<tbody>\n"
            for row in rows { writeRow(row, alignments, "td") }
            html += "</tbody>\n</table></div>\n"
        }
    }

    private mutating func writeList(_ start: Int?, _ isTight: Bool, _ items: [[MarkdownBlock]]) {
        let name = start == nil ? "ul" : "ol"
        html += start.map { $0 == 1 } ?? true ? "<\(name)>\n" : "<\(name) start=\"\(start!)\">\n"
        for item in items {
            html += "<li>"
            for block in item {
                if isTight, case .paragraph(let content) = block {
                    write(content)
                    html += "\n"
                } else {
                    write(block)
                }
            }
            html += "</li>\n"
        }
        html += "</\(name)>\n"
    }

    private mutating func writeRow(
        _ cells: [[MarkdownInline]], _ alignments: [MarkdownBlock.Alignment], _ name: String
    ) {
        html += "<tr>"
        for (index, cell) in cells.enumerated() {
            switch index < alignments.count ? alignments[index] : .natural {
            case .natural, .left: html += "<\(name)>"
            case .center: html += "<\(name) class=\"center\">"
            case .right: html += "<\(name) class=\"right\">"
            }
            write(cell)
            html += "</\(name)>"
        }
        html += "</tr>\n"
    }

    private mutating func write(_ content: [MarkdownInline]) {
        for inline in content {
            switch inline {
            case .text(let text): html += text.escapedForHTML
            case .code(let text): html += "<code>\(text.escapedForHTML)</code>"
            case .emphasis(let content): write(content, in: "em")
            case .strong(let content): write(content, in: "strong")
            case .link(let target, let content):
                guard let address = address(target) else {
                    write(content)
                    if let path = repositoryPath(target) {
                        html += " (<code>\(path.escapedForHTML)</code> in the repository)"
                    }
                    continue
                }
                html += "<a href=\"\(address.escapedForHTML)\">"
                write(content)
                html += "</a>"
            case .image(let target, let description):
                guard let address = address(target) else {
                    html += description.escapedForHTML
                    continue
                }
                html += "<img src=\"\(address.escapedForHTML)\" alt=\"\(description.escapedForHTML)\" loading=\"lazy\">"
            }
        }
    }

    private mutating func write(_ content: [MarkdownInline], in name: String) {
        html += "<\(name)>"
        write(content)
        html += "</\(name)>"
    }
}

extension StringProtocol {
    /// As text, and as the value of an attribute in double quotes.
    package var escapedForHTML: String {
        var escaped = String.UnicodeScalarView()
        for scalar in unicodeScalars {
            switch scalar {
            case "&": escaped.append(contentsOf: "&amp;".unicodeScalars)
            case "<": escaped.append(contentsOf: "&lt;".unicodeScalars)
            case ">": escaped.append(contentsOf: "&gt;".unicodeScalars)
            case "\"": escaped.append(contentsOf: "&quot;".unicodeScalars)
            default: escaped.append(scalar)
            }
        }
        return String(escaped)
    }
}
