/// An inverted index over the sections of the manual's pages.
///
/// Searching needs no key, so its cost is bounded: a query reads at most `termCountMax` posting lists, each with at most
/// one entry for each section, and scans no text except its excerpts.
package struct SearchIndex: Sendable {
    package static let termCountMax = 12
    package static let resultCountMax = 20
    private static let resultsPerPageMax = 3
    /// Other words for the manual's terms.
    private static let synonyms: [Substring: Substring] = [
        "429": "rate limit", "c#": "unity", "https": "tls", "rollback": "downgrade", "shadowban": "shadow ban",
        "ssl": "tls", "timezone": "time zone", "timezones": "time zone",
    ]

    package struct Result: Sendable {
        package var page: String
        /// Nil for the introduction of a page.
        package var heading: String?
        /// The page's address, with the section's anchor.
        package var address: String
        package var excerpt = ""
    }

    private struct Posting {
        var section: Int
        var weight = 0.0
        var count = 0.0
        /// The term's first occurrence in the section's text.
        var offset: Int?
    }

    private var sections: [(result: Result, text: [UInt8])] = []
    private var postings: [String: [Posting]] = [:]

    package init(_ manual: Manual) {
        for (file, _) in manual.parts.flatMap(\.pages) {
            let page = MarkdownPage(file.text)
            let title = page.title ?? file.path
            let bodies = page.blocks.split(omittingEmptySubsequences: false) {
                if case .heading = $0 { true } else { false }
            }
            for (heading, body) in zip(page.headings, bodies.dropFirst()) {
                let result =
                    heading.level == 1
                    ? Result(page: title, address: file.address)
                    : Result(page: title, heading: heading.text, address: "\(file.address)#\(heading.anchor)")
                // The reference mentions every topic, so the guide that explains one goes first.
                let boost = heading.level > 1 && file.path.hasPrefix("docs/reference/") ? 0.6 : 1
                add(result, text: Array(body.map(\.plainText).joined(separator: " ").utf8), boost: boost)
            }
        }
    }

    /// A word weighs most in a page's title, then in a heading, more so in a short one, and least in the text.
    private mutating func add(_ result: Result, text: [UInt8], boost: Double) {
        let empty = Posting(section: sections.count)
        var found: [String: Posting] = [:]
        for term in SearchTerm.all(in: text[...]).reversed() {
            found[term.stem, default: empty].count += 1
            found[term.stem]?.offset = term.range.lowerBound
        }
        for (name, weight) in [(result.page, result.heading == nil ? 6 : 0.5), (result.heading ?? "", 2)] {
            let stems = Set(SearchTerm.all(in: ArraySlice(name.utf8)).map(\.stem))
            for stem in stems { found[stem, default: empty].weight += weight * (1 + 0.5 / Double(stems.count)) }
        }
        for (stem, var posting) in found {
            // As in BM25, repeating a word has diminishing returns, and counts for less in a long section.
            posting.weight += 2 * posting.count / (posting.count + 1 + Double(text.count) / 1000)
            posting.weight *= boost
            postings[stem, default: []].append(posting)
        }
        sections.append((result, text))
    }

    /// The sections that have the most words of the query, best first.
    package func results(for query: String) -> [Result] {
        let query = query.lowercased().split(separator: " ").map { Self.synonyms[$0] ?? $0 }.joined(separator: " ")
        let stems = Set(SearchTerm.all(in: ArraySlice(query.utf8)).prefix(Self.termCountMax).map(\.stem))
        var matches: [Int: (termCount: Int, score: Double, offset: Int?)] = [:]
        // The rarest word comes first, and so chooses the excerpt.
        for list in stems.sorted().compactMap({ postings[$0] }).sorted(by: { $0.count < $1.count }) {
            let rarity = 1 / Double(list.count).squareRoot()
            for posting in list {
                let (termCount, score, offset) = matches[posting.section] ?? (0, 0, nil)
                matches[posting.section] = (termCount + 1, score + posting.weight * rarity, offset ?? posting.offset)
            }
        }
        let termCount = matches.values.map(\.termCount).max()
        let best = matches.filter { $0.value.termCount == termCount }
        var results: [Result] = []
        for (section, match) in best.sorted(by: { ($0.value.score, $1.key) > ($1.value.score, $0.key) })
        where results.count < Self.resultCountMax {
            var result = sections[section].result
            guard results.count(where: { $0.page == result.page }) < Self.resultsPerPageMax else { continue }
            result.excerpt = Self.excerpt(of: sections[section].text, around: match.offset ?? 0)
            results.append(result)
        }
        return results
    }

    private static func excerpt(of text: [UInt8], around offset: Int) -> String {
        var part = text.dropFirst(offset < 140 ? 0 : offset - 70).prefix(220)
        let space = UInt8(ascii: " ")
        if part.startIndex > 0, let start = part[..<offset].firstIndex(of: space) { part = part[start...] }
        if part.endIndex < text.count, let end = part[offset...].lastIndex(of: space) { part = part[...end] }
        return (part.startIndex > 0 ? "…" : "") + String(decoding: part, as: UTF8.self)
            + (part.endIndex < text.count ? "…" : "")
    }
}
