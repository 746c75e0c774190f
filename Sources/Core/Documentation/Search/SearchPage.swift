import PageParts

/// The results of a search in the embedded manual, as HTML.
///
/// An actor, so that searches stay off the event loops and use at most one thread. The first one builds the index.
package actor SearchPage {
    package static let shared = SearchPage()
    /// A longer query is truncated to this many Unicode scalars.
    package static let queryLengthMax = 100
    private lazy var index = SearchIndex(.embedded)

    /// - Parameter queryString: the URL's query, in which `q` has the words to search for
    package func html(queryString: String) -> String {
        let query = String((Form(queryString).trimmed("q") ?? "").unicodeScalars.prefix(Self.queryLengthMax))
        let stems = Set(SearchTerm.all(in: ArraySlice(query.utf8)).map(\.stem))
        let items = index.results(for: query).map { result in
            let address = Manual.relativeAddress(from: Manual.searchAddress, to: result.address)
            let title = result.heading.map { "\(result.page) › \($0)" } ?? result.page
            return "<li><a href=\"\(address.escapedForHTML)\">\(title.escapedForHTML)</a>"
                + "<p>\(highlight(stems, in: result.excerpt))</p></li>\n"
        }
        let title = query.isEmpty ? "Search" : "\(items.isEmpty ? "No results" : "Results") for “\(query)”"
        let body =
            items.isEmpty
            ? "<p>Search for a topic, a setting or an error code, or browse the <a href=\"./\">contents</a>.</p>"
            : "<ol class=\"results\">\n\(items.joined())</ol>"
        return Manual.embedded.frame(
            title: "\(title) – Laurel", at: Manual.searchAddress, query: query,
            text: "<h1>\(title.escapedForHTML)</h1>\n\(body)")
    }

    private func highlight(_ stems: Set<String>, in excerpt: String) -> String {
        func escaped(_ bytes: ArraySlice<UInt8>) -> String { String(decoding: bytes, as: UTF8.self).escapedForHTML }
        var rest = ArraySlice(excerpt.utf8)
        var html = ""
        for term in SearchTerm.all(in: rest) where stems.contains(term.stem) && term.range.lowerBound >= rest.startIndex
        {
            html += "\(escaped(rest[..<term.range.lowerBound]))<mark>\(escaped(rest[term.range]))</mark>"
            rest = rest[term.range.upperBound...]
        }
        return html + escaped(rest)
    }
}
