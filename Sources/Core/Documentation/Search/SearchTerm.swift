/// A word as the search index knows it: lower-cased and stemmed.
struct SearchTerm {
    var stem: String
    /// The word's bytes in the text.
    var range: Range<Int>

    /// Splits text into runs of ASCII letters and digits. A compound such as `anti-cheat` or `rate_limited` yields its
    /// parts and then the whole, so that the exact name of a setting or an error outranks prose with the same words.
    static func all(in text: ArraySlice<UInt8>) -> [SearchTerm] {
        var terms: [SearchTerm] = []
        for word in text.split(whereSeparator: { !isAlphanumeric($0) && !"-_".utf8.contains($0) }) {
            let parts = word.split { !isAlphanumeric($0) }
            for part in parts.count > 1 ? parts + [word] : parts {
                // Bit 5 lower-cases a letter, and is already set in digits.
                let letters = String(decoding: part.filter(isAlphanumeric).map { $0 | 0x20 }, as: UTF8.self)
                if !stopWords.contains(letters) { terms.append(SearchTerm(stem: stem(letters), range: part.indices)) }
            }
        }
        return terms
    }

    /// Strips common suffixes, so that "restores", "restored" and "restoring" all become "restor".
    private static func stem(_ word: String) -> String {
        var letters = word.utf8[...]
        for step in suffixes {
            let suffix = step.first { letters.count >= $0.count + 3 && letters.suffix($0.count).elementsEqual($0) }
            letters.removeLast(suffix?.count ?? 0)
        }
        if letters.count > 3, letters.last == letters.dropLast().last, letters.last! >= UInt8(ascii: "a") {
            letters.removeLast()
        }
        // "retry" must match "retries", but "Unity" must not match "unit".
        if letters.last == UInt8(ascii: "y") { return String(decoding: letters.dropLast(), as: UTF8.self) + "i" }
        return String(decoding: letters, as: UTF8.self)
    }

    private static func isAlphanumeric(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
            || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
    }

    /// Each step removes its first matching suffix.
    private static let suffixes = [["s"], ["ency", "ent", "ion", "ing", "ed", "e"]].map {
        $0.map { Array($0.utf8) }
    }
    private static let stopWords: Set = [
        "a", "an", "and", "are", "can", "do", "does", "for", "how", "i", "in", "is", "it", "my", "of", "s", "the", "to",
        "what",
    ]
}
