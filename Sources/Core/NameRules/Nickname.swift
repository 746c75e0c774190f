/// A player's name as they typed it (NFC), with the keys by which it is found and compared.
///
/// The keys depend on the Unicode version. Compute them before the shard and log them, so that replay doesn't.
package struct Nickname: Hashable, Sendable {
    package static let characterCountMax = 32
    package static let byteCountMax = 128
    package static let keyByteCountMax = 192
    /// Bounds the work for input that normalization may still shorten.
    private static let inputByteCountMax = 1024
    /// Longer stacks of combining marks spill over neighbouring rows.
    static let markCountMax = 4

    /// The name to store and show.
    package let text: String
    /// UTF-8 without case or accents, of 1 to `keyByteCountMax` bytes.
    package let searchKey: [UInt8]
    /// Equal for all names that resemble each other, and for a few that don't.
    package let skeleton: [UInt8]

    package init(_ input: String) throws(NicknameProblem) {
        guard input.utf8.count <= Self.inputByteCountMax else { throw .tooLong }
        let typed = Self.collapsingSpaces(ICU.normalize(NameCharacters.withoutStrays(input), to: .nfc))
        let plain = Self.plainForm(of: typed)
        // A ligature such as U+FDFA stands for 18 characters, and the shard compares them one by one.
        guard plain.utf8.count <= 2 * Self.byteCountMax else { throw .tooLong }
        let problem = Self.problem(with: typed)
        // Emoji selectors and half-width kana take extra bytes, which mustn't make a name too long.
        if let problem, Self.problem(with: plain) != nil { throw problem }
        text = problem == nil ? typed : plain
        searchKey = Self.searchKey(ofPrefix: plain)
        skeleton = Lookalikes.skeleton(of: plain)
        guard !searchKey.isEmpty else { throw .empty }
    }

    /// Whether the names differ only in case or in characters that look alike.
    package func resembles(_ other: Nickname) -> Bool {
        skeleton == other.skeleton && !Lookalikes.areDistinct(Self.plainForm(of: text), Self.plainForm(of: other.text))
    }

    /// What a request filter checks: the name, and what it becomes in a program that normalizes it.
    package var spellings: [String] {
        let plain = Self.plainForm(of: text)
        return plain == text ? [text] : [text, plain]
    }

    /// For comparing: NFKC, without emoji selectors and the Arabic tatweel, which only stretches a word.
    static func plainForm(of text: String) -> String {
        let scalars = text.unicodeScalars.filter { !$0.isEmojiSelector && $0 != "\u{640}" }
        return collapsingSpaces(ICU.normalize(String(scalars: scalars), to: .nfkc))
    }

    private static func problem(with text: String) -> NicknameProblem? {
        guard text.utf8.count <= byteCountMax, text.count <= characterCountMax else { return .tooLong }
        let scalars = Array(text.unicodeScalars)
        if let scalar = NameCharacters.firstDisallowed(in: scalars) { return .disallowed(scalar) }
        guard scalars.contains(where: \.takesSpace) else { return .empty }
        let stacks = scalars.filter { !$0.properties.isDefaultIgnorableCodePoint }.split { $0.takesSpace || $0 == " " }
        return stacks.allSatisfy { $0.count <= markCountMax } ? nil : .stackedMarks
    }

    /// The bytes that the search keys of all names with this prefix start with.
    package static func searchKey(ofPrefix prefix: String) -> [UInt8] {
        let bounded = String(scalars: prefix.unicodeScalars.prefix(inputByteCountMax).filter { $0 != "\u{640}" })
        let folded = collapsingSpaces(ICU.normalize(bounded, to: .nfkcCasefold).withoutAccents)
        let key = !folded.isEmpty && prefix.last == " " ? folded + " " : folded
        return Array(key.utf8.prefix(keyByteCountMax))
    }

    private static func collapsingSpaces(_ text: String) -> String {
        let words = text.unicodeScalars.split { $0.properties.generalCategory == .spaceSeparator }
        return words.map { String(scalars: $0) }.joined(separator: " ")
    }
}

package enum NicknameProblem: Error, Hashable, Sendable {
    case empty
    case tooLong
    case disallowed(Unicode.Scalar)
    case stackedMarks

    package var message: String {
        switch self {
        case .empty: return "A name needs a visible character."
        case .tooLong:
            return "A name has at most \(Nickname.characterCountMax) characters and \(Nickname.byteCountMax) bytes."
        case .disallowed(let scalar):
            let digits = String(scalar.value, radix: 16, uppercase: true)
            return "A name can't contain U+\(String(repeating: "0", count: max(0, 4 - digits.count)))\(digits) here."
        case .stackedMarks: return "A character of a name has at most \(Nickname.markCountMax) combining marks."
        }
    }
}

extension String {
    init(scalars: some Sequence<Unicode.Scalar>) {
        self.init()
        unicodeScalars.append(contentsOf: scalars)
    }

    /// Only removes the diacritics of Latin, Greek and Cyrillic. In other scripts, marks are vowels.
    var withoutAccents: String {
        let bases = ICU.normalize(self, to: .nfd).unicodeScalars.filter { $0.value < 0x300 || $0.value > 0x36F }
        return ICU.normalize(String(scalars: bases), to: .nfc)
    }
}
