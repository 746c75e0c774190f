import Cryptography

/// Renders pages with their header, search box and navigation. Every page works without JavaScript.
extension Manual {
    /// A page as browsers show it.
    package func html(of file: ManualFile) -> String {
        let page = MarkdownPage(file.text)
        let title = page.title ?? file.path
        let hasLanguages = page.blocks.contains { if case .code("csharp", _) = $0 { true } else { false } }
        let text = page.html(address: { address(of: $0, in: file) }, repositoryPath: file.path(of:))
        return frame(
            title: "\(title) – Laurel", at: file.address, headings: page.headings,
            text: text + (hasLanguages ? "<script type=\"module\">\(Self.script)</script>" : ""))
    }

    /// The page at the node's root address.
    package func welcome() -> String {
        let text = """
            <h1>Laurel</h1>
            <p>This is a Laurel node. Submit scores and read rankings over HTTP or the Redis protocol.</p>
            <ul>
            <li><a href="docs/start/quickstart">Quickstart</a>: a browser game in one HTML file</li>
            <li><a href="docs/reference/http-api">HTTP API</a>: every route below <code>/v1</code>, with examples to try</li>
            <li><a href="docs/reference/sdks">SDKs</a></li>
            <li><a href="docs/">All pages</a></li>
            </ul>
            """
        return frame(title: "Laurel", at: "", text: text)
    }

    /// The content security policy of a page: its own style sheet and script, by their hashes, and pictures and
    /// requests here.
    package static let policy =
        "default-src 'none'; style-src 'sha256-\(base64(SHA256.digest(of: style.utf8).bytes))'; img-src 'self'; "
        + "script-src 'sha256-\(base64(SHA256.digest(of: script.utf8).bytes))'; connect-src 'self'; "
        + "base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

    /// The content security policy of a document of this type that is opened by itself.
    package static func policy(of type: String) -> String {
        switch type {
        case "image/svg+xml": "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'"
        // The browser's own player.
        case "video/mp4": "default-src 'none'; style-src 'unsafe-inline'; media-src 'self'; frame-ancestors 'none'"
        default: policy
        }
    }

    private static let script = embedded.files["docs/site/examples.js"]!.text
    private static let style = embedded.files["docs/site/manual.css"]!.text

    /// The dashboard's `laurel.svg`, inline to save a request. The style sheet has its colours.
    private static let logo = """
        <svg viewBox="0 0 85 29" width="84" height="28" role="img" aria-label="Laurel">\
        <g transform="translate(.5 3) scale(.794)"><path d="M0 0a9.2 9.2 0 0 1 9.2 9.2v19.8a9.2 9.2 0 0 1 -9.2 -9.2z"/>\
        <path d="M10.7 19.1h4.4a9.9 9.9 0 0 1 9.9 9.9h-4.4a9.9 9.9 0 0 1 -9.9 -9.9z"/></g>\
        <path d="M35.75 18.9a5.65 5.65 0 1 1 0 -.01M35.75 11.8V26M42.1 11.8V19.46a5.08 5.08 0 0 0 10.17 0V11.8\
        M52.27 11.8V26M58.24 26V11.8M58.24 17.85c0 -3.1 2.1 -4.6 5.9 -4.6M66.64 18.9H77.94A5.65 5.65 0 1 0 76.74 22.38\
        M82.74 3V26"/></svg>
        """

    func frame(
        title: String, at address: String, headings: [MarkdownPage.Heading] = [], query: String = "", text: String
    ) -> String {
        let home = Self.relativeAddress(from: address, to: "docs/")
        return """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>\(title.escapedForHTML)</title>
            <style>\(Self.style)</style>
            </head>
            <body>
            <a class="skip" href="#text">Skip to the text</a>
            <header><a class="brand" href="\(home)">\(Self.logo)</a>
            <form role="search" action="\(home)search"><input type="search" name="q" value="\(query.escapedForHTML)" \
            maxlength="\(SearchPage.queryLengthMax)" placeholder="Search" aria-label="Search the manual"></form>
            <a href="#pages">Pages</a></header>
            <div class="wide">
            <main id="text">
            \(contents(of: headings))\(text)
            </main>
            <nav id="pages" aria-label="Pages">
            \(navigation(from: address, headings))
            </nav>
            </div>
            </body>
            </html>

            """
    }

    /// All pages, with the sections of the one that is open.
    private func navigation(from: String, _ headings: [MarkdownPage.Heading]) -> String {
        var html = ""
        for part in parts {
            html += "<h2>\(part.title.escapedForHTML)</h2>\n<ul>\n"
            for (file, title) in part.pages {
                let address = Self.relativeAddress(from: from, to: file.address).escapedForHTML
                let isCurrent = file.address == from
                html +=
                    "<li><a href=\"\(address)\"\(isCurrent ? " aria-current=\"page\"" : "")>\(title.escapedForHTML)</a>"
                if isCurrent { html += sections(headings) }
                html += "</li>\n"
            }
            html += "</ul>\n"
        }
        return html
    }

    /// For narrow screens, on which the list of pages comes last.
    private func contents(of headings: [MarkdownPage.Heading]) -> String {
        let sections = sections(headings)
        return sections.isEmpty ? "" : "<details><summary>On this page</summary>\(sections)</details>\n"
    }

    private func sections(_ headings: [MarkdownPage.Heading]) -> String {
        let sections = headings.filter { $0.level == 2 }
        guard sections.count > 1 else { return "" }
        let items = sections.map { "<li><a href=\"#\($0.anchor.escapedForHTML)\">\($0.text.escapedForHTML)</a></li>\n" }
        return "<ul>\n\(items.joined())</ul>"
    }
}
