/// A level's name without what people and spreadsheets change unawares: case, accents, width, spaces and zeros.
struct LevelSpelling {
    /// Equal for `São Paulo` and `sao-paulo`, and for `01` and `1.0`.
    let plain: String
    /// Whether it is a whole number written as `1.0`.
    let hasZeroFraction: Bool
    private let letters: [Unicode.Scalar]
    /// Its numbers, Roman numerals and single letters. Names that differ in them belong to a series.
    private let numbering: [String]

    init(_ name: String) {
        let words = Self.words(of: name)
        hasZeroFraction =
            words.count == 1 && Self.isNumber(words[0]) && name.last == "0" && name.contains(where: ".,".contains)
        // `1-1` isn't `11`.
        plain = zip([""] + words, words).map { Self.isNumber($0) && Self.isNumber($1) ? "." + $1 : $1 }.joined()
        letters = Array(plain.unicodeScalars)
        numbering = words.filter { Self.isNumber($0) || $0.count == 1 || $0.allSatisfy("ivx".contains) }
    }

    /// How many letters were added, lost, changed or swapped. Nil if more than a slip explains.
    func distance(to other: LevelSpelling) -> Int? {
        let length = max(letters.count, other.letters.count)
        guard length >= 4, abs(letters.count - other.letters.count) <= 2, numbering == other.numbering else {
            return nil
        }
        return (0...(length >= 8 ? 2 : 1)).first { Self.differ(letters[...], other.letters[...], byAtMost: $0) }
    }

    private static func differ(
        _ one: ArraySlice<Unicode.Scalar>, _ other: ArraySlice<Unicode.Scalar>, byAtMost limit: Int
    ) -> Bool {
        var (one, other) = (one, other)
        while let first = one.first, first == other.first { (one, other) = (one.dropFirst(), other.dropFirst()) }
        if one.isEmpty || other.isEmpty { return one.count + other.count <= limit }
        guard limit > 0 else { return false }
        let isSwap = one.first == other.dropFirst().first && other.first == one.dropFirst().first
        return differ(one.dropFirst(), other, byAtMost: limit - 1)
            || differ(one, other.dropFirst(), byAtMost: limit - 1)
            || differ(one.dropFirst(), other.dropFirst(), byAtMost: limit - 1)
            || isSwap && differ(one.dropFirst(2), other.dropFirst(2), byAtMost: limit - 1)
    }

    private static func isNumber(_ word: String) -> Bool { word.first?.isNumber == true }

    /// In lowercase. A word also ends before a capital, and where digits begin or end.
    private static func words(of name: String) -> [String] {
        var text = String(String.UnicodeScalarView(name.unicodeScalars.compactMap(plain)))
        if let mark = text.firstIndex(where: ".,".contains), mark != text.startIndex,
            text[..<mark].allSatisfy(\.isNumber), text[mark...].dropFirst().allSatisfy({ $0 == "0" })
        {
            text = String(text[..<mark])
        }
        let spaced = zip(" " + text, text).map { previous, next -> String in
            previous.isNumber != next.isNumber || previous.isLowercase && next.isUppercase ? " \(next)" : "\(next)"
        }
        return spaced.joined().lowercased().split { $0.isWhitespace || "_-–.,:'’".contains($0) }.map { word in
            word.allSatisfy(\.isNumber) ? String(word.dropLast().drop { $0 == "0" } + word.suffix(1)) : String(word)
        }
    }

    /// Nil for accents and invisible characters.
    private static func plain(_ scalar: Unicode.Scalar) -> Unicode.Scalar? {
        switch scalar.value {
        case 0..<0x80: return scalar
        case 0x300...0x36F: return nil
        case 0xFF01...0xFF5E: return Unicode.Scalar(scalar.value - 0xFEE0)
        case 0xC0...0x24F, 0x1E00...0x1EFF:
            // The standard library can't decompose, but has names such as LATIN SMALL LETTER A WITH TILDE.
            let words = scalar.properties.name?.split(separator: " ") ?? []
            guard words.count > 4, words[4] == "WITH", words[3].count == 1 else { return scalar }
            return (words[1] == "SMALL" ? words[3].lowercased() : String(words[3])).unicodeScalars.first
        default: return scalar.properties.isDefaultIgnorableCodePoint ? nil : scalar
        }
    }
}
