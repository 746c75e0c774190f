/// Words and phrases that a project doesn't allow in names.
///
/// An entry matches whole words, so "ass" doesn't block "Cassandra". A `*` at either end lets the word continue there.
package struct BlockedWords: Sendable {
    /// Spelled like a reading, with a space wherever a word must start or end.
    private let patterns: [[UInt8]]

    package init(_ words: [String]) {
        patterns = words.filter { Self.problem(with: $0) == nil }.compactMap { entry -> [UInt8]? in
            let phrase = Self.phrase(Self.words(in: Nickname.plainForm(of: entry)))
            // Nothing is left of a tatweel, and an empty pattern would block every name.
            guard phrase.contains(where: { $0 != UInt8(ascii: " ") }) else { return nil }
            return Array(phrase.dropFirst(entry.first == "*" ? 1 : 0).dropLast(entry.last == "*" ? 1 : 0))
        }
    }

    /// The error in an entry, or nil.
    package static func problem(with entry: String) -> String? {
        if entry.dropFirst().dropLast().contains("*") { return "A * can only be at the start or the end." }
        let isBlank = words(in: ICU.normalize(entry, to: .nfkcCasefold)).isEmpty
        return isBlank ? "A blocked word needs a letter, digit or emoji." : nil
    }

    package func blocks(_ name: Nickname) -> Bool { blocks(text: name.text) }

    /// For a name that needn't be a valid one for a player, such as a level's.
    package func blocks(text: String) -> Bool {
        guard !patterns.isEmpty else { return false }
        let plain = Nickname.plainForm(of: text)
        // Neither a skin tone nor a joiner hides a blocked emoji.
        let unjoined = String(
            scalars: plain.unicodeScalars.filter { $0 != "\u{200D}" && !$0.properties.isEmojiModifier })
        let readings = Set(Set([text, plain, plain.withoutAccents, unjoined]).flatMap(Self.readings)).map(
            Self.phrase)
        return readings.contains { reading in
            patterns.contains { pattern in reading.indices.contains { reading[$0...].starts(with: pattern) } }
        }
    }

    /// The ways in which a person might split a name into words.
    private static func readings(of text: String) -> [[String]] {
        let plain = words(in: text)
        let decoded = plain.map { word -> String in
            word.contains(where: \.isLetter) ? String(word.map { leetspeak[$0] ?? $0 }) : word
        }
        let splits = [plain, decoded].map { $0.flatMap { joiningDigits(parts(of: $0)) } }
        let shouted = splits.flatMap { words in
            [0, 1].map { kept in words.flatMap { splitCapitals($0, keeping: kept) } }
        }
        return [plain, decoded, joiningLetters(plain)] + splits + shouted
    }

    /// A digit near the end of a word usually stands for a letter, as in "Tit4n" or "Hell0", and so doesn't end it.
    private static func joiningDigits(_ parts: [String]) -> [String] {
        var (joined, rest) = ([String](), parts[...])
        while let part = rest.popFirst() {
            let isLetter = part.count == 1 && part.allSatisfy { $0.isNumber && leetspeak[$0] != nil }
            let hasEnding = rest.first.map { $0.count <= 2 && $0.allSatisfy(\.isLetter) } ?? false
            if isLetter, hasEnding || part == "0", joined.last?.last?.isLetter == true {
                joined[joined.count - 1] += part + (hasEnding ? rest.removeFirst() : "")
            } else {
                joined.append(part)
            }
        }
        return joined
    }

    /// Splits "BADboy" after its capitals, or "BADBoy" if the second word keeps one.
    private static func splitCapitals(_ word: String, keeping kept: Int) -> [String] {
        let count = word.prefix(while: \.isUppercase).count - kept
        guard count >= 3, word.count > count + kept else { return [word] }
        return [String(word.prefix(count)), String(word.dropFirst(count))]
    }

    private static let leetspeak: [Character: Character] = [
        "0": "o", "1": "i", "3": "e", "4": "a", "5": "s", "7": "t", "@": "a", "$": "s",
    ]

    private static func words(in text: String) -> [String] {
        text.split { leetspeak[$0] == nil && ($0.isWhitespace || $0.isPunctuation || $0.isMathSymbol) }
            .map { String($0) }
    }

    /// Splits "BigBad99" into "Big", "Bad" and "99". Each symbol is a part of its own.
    private static func parts(of word: String) -> [String] {
        var parts: [String] = []
        for next in word {
            if let last = parts.last?.last, continues(last, with: next) {
                parts[parts.count - 1].append(next)
            } else {
                parts.append(String(next))
            }
        }
        return parts
    }

    private static func continues(_ last: Character, with next: Character) -> Bool {
        if last.isLetter, next.isLetter { return !(last.isLowercase && next.isUppercase) }
        return last.isNumber && next.isNumber
    }

    /// Joins "b.a.d" to "bad".
    private static func joiningLetters(_ words: [String]) -> [String] {
        var joined: [String] = []
        for (index, word) in words.enumerated() {
            if index > 0, word.count == 1, words[index - 1].count == 1 {
                joined[joined.count - 1] += word
            } else {
                joined.append(word)
            }
        }
        return joined
    }

    private static func phrase(_ words: [String]) -> [UInt8] {
        Lookalikes.spelling(of: " \(words.joined(separator: " ")) ")
    }
}
