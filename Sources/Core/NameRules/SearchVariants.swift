/// Lets a plain keyboard find letters that Unicode doesn't decompose: "luk" finds "Łukasz".
///
/// Queries are expanded instead of keys being folded, so that stored keys needn't change.
package enum SearchVariants {
    private static let lookupCountMax = 256

    private static let letters: [(typed: [UInt8], stored: [UInt8])] = [
        ("ae", "æ"), ("oe", "œø"), ("th", "þ"), ("dj", "đ"), ("a", "æə"), ("b", "ɓ"), ("d", "đðɗ"), ("e", "əɛ"),
        ("h", "ħ"), ("i", "ı"), ("k", "ƙ"), ("l", "ł"), ("n", "ŋ"), ("o", "øɔ"), ("t", "ŧ"), ("'", "’ʼʻ` "), ("’", "'"),
    ].flatMap { (typed: String, stored: String) in stored.map { (Array(typed.utf8), Array($0.utf8)) } }

    /// The key itself, then its other spellings.
    /// - Parameter exists: whether any stored key has this prefix
    package static func of(_ key: [UInt8], where exists: ([UInt8]) -> Bool) -> [[UInt8]] {
        var variants: [(head: [UInt8], rest: ArraySlice<UInt8>)] = [([], key[...])]
        var (next, lookupCount) = (0, 0)
        while next < variants.count, lookupCount < lookupCountMax {
            let (head, rest) = variants[next]
            next += 1
            for index in rest.indices {
                for (typed, stored) in letters where lookupCount < lookupCountMax && rest[index...].starts(with: typed)
                {
                    lookupCount += 1
                    let prefix = head + Array(rest[..<index]) + stored
                    if exists(prefix) { variants.append((prefix, rest[(index + typed.count)...])) }
                }
            }
        }
        return variants.map { $0.head + $0.rest }
    }
}
